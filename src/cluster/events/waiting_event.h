// WaitingEvent: an event between the protocol and the application, as small as it can be: a node
// that learns of a thousand members at once has a thousand of them. It becomes an Event, with
// copies of all texts, when somebody takes it.
//
// Threads: moving one is fine on any; copying or destroying one that refers to a member is for the
// loop's.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/event.h>
#include <gossipod/numbers.h>
#include <gossipod/swim/identity.h>
#include <gossipod/swim/types.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "swim/common/packed_messages.h"

namespace gossipod::cluster {

struct WaitingEvent {
  // What few events have.
  struct More {
    swim::IdentityRef other;  // conflict: the claimant; else: who said so
    swim::IdentityRef accuser;
    std::uint32_t confirmations = 0;
    Endpoint from;
    std::string sender_name;
    std::vector<std::uint8_t> data;
    std::uint64_t missed = 0;
    std::unique_ptr<StateChanged> change;
    bool reliable = false;
    std::uint16_t packed = 0;       // unless 0, so many messages are left in `data`,
    std::uint32_t packed_from = 0;  // from this offset on
  };
  swim::IdentityRef who;
  std::unique_ptr<More> more;
  Incarnation incarnation;
  Event::Kind kind = Event::Kind::join;
  MemberState state = MemberState::alive;
  Cause cause = Cause::unknown;
  Evidence evidence = Evidence::none;

  // The first message, and the size of all.
  [[nodiscard]] Bytes payload() const {
    return more->packed == 0
               ? more->data
               : swim::first_packed_message(Bytes{more->data}.subspan(more->packed_from));
  }
  [[nodiscard]] std::size_t payload_bytes() const {
    return more->data.size() - more->packed_from - more->packed * swim::packed_header_bytes;
  }
  std::size_t drop_first_message() {  // returns its size
    const std::size_t size = payload().size();
    more->packed_from += static_cast<std::uint32_t>(swim::packed_header_bytes + size);
    --more->packed;
    return size;
  }
  [[nodiscard]] bool is_about_messages() const {
    return kind == Event::Kind::message || kind == Event::Kind::missed;
  }
};
static_assert(sizeof(WaitingEvent) <= 24);

// Neither done nor pong: those are nobody's events.
[[nodiscard]] WaitingEvent to_waiting(swim::Event&& event);
// Removes the first of several packed messages, and returns it as an event of its own.
[[nodiscard]] WaitingEvent split_first_message(WaitingEvent& waiting);
[[nodiscard]] Event to_event(const WaitingEvent& waiting);

}  // namespace gossipod::cluster
