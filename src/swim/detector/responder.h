// Responder: answers pings, and pings for others (SWIM 3.1, PING-REQ).
//
// As a relay we say nack early, at three fifths of the ack timeout, so that it can still count at
// the one who asked (memberlist's comes at its end, after the verdict), and go on waiting for a
// late ack. Whoever asks for it learns at once if the target's host refuses a stream.
//
// With Config::answer_members_only an answer goes only to a member that we know, at its address: it
// has to name itself in its ping, as all but very old versions do.
//
// Answers go where the question says, which may be a third party. So few of one datagram are
// answered (limits::answers_per_packet_max).
//
// Threads: none. Bounded: limits::relays_max, and limits::relays_per_source_max.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <optional>
#include <string_view>
#include <vector>

#include "base/source.h"
#include "swim/detector/bonds.h"
#include "swim/gossip/transmitter.h"
#include "swim/members/node_view.h"
#include "swim/unicast/exchanges.h"
#include "swim/unicast/stream_fallback.h"

namespace gossipod::swim {

// Where the sender wants its answer: where it says it is, or where the datagram came from.
[[nodiscard]] Endpoint answer_to(const Endpoint& from, Bytes source_address,
                                 std::uint16_t source_port);

struct ResponderParts : NodeView {
  Transmitter& transmitter_;
  Comparison& comparison_;
  RecentBroadcasts& broadcasts_;
  Exchanges& exchanges_;
  Bonds& bonds_;
  StreamFallback& fallback_;
};

class Responder final : private ResponderParts, private StreamOwner {
 public:
  explicit Responder(const ResponderParts& parts) : ResponderParts{parts} {}

  // Another datagram: what was answered of the last one does not count any more.
  void on_datagram() { answered_ = 0; }
  void on_ping(TimePoint now, const Endpoint& from, const wire::Ping& ping);
  void on_stream_ping(TimePoint now, StreamId stream, const Endpoint& from, const wire::Ping& ping);
  void on_indirect_ping(TimePoint now, const Endpoint& from, const wire::IndirectPing& request);
  bool on_ack(TimePoint now, const wire::Ack& ack);  // false: not ours
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;

 private:
  struct Relay {
    SequenceNumber ours;
    SequenceNumber theirs;
    Endpoint requester;
    Source asked_by;
    TimePoint nack_at;  // never: not wanted, or said
    TimePoint ends_at;
    std::optional<std::uint32_t> digest;  // the requester's
    bool asks_support = false;
    bool answered = false;
    IdentityRef subject{};  // whom we ask by a stream too
    bool refused = false;   // and its host refused that
  };
  // A bond may end some milliseconds after its member's port is closed.
  static constexpr Duration ends_with_its_port = std::chrono::milliseconds{50};
  void on_opened(const Exchange& exchange) override;
  void on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) override;
  // A stream for somebody else was refused: that is told at once, and so is a bond of ours that is
  // still open, since then the refusal may be a firewall's.
  void on_closed(TimePoint now, const Exchange& exchange, const Error* why) override;
  [[nodiscard]] Relay* find(SequenceNumber ours);
  void say_nack(TimePoint now, const Relay& relay);
  [[nodiscard]] bool welcome(const Endpoint& answer, std::string_view claimed_name) const;
  // Why no further ping for others can be sent, if so.
  [[nodiscard]] std::optional<Counter> no_room(const Source& source) const;
  [[nodiscard]] bool may_answer(TimePoint now, const Endpoint& from);
  // The digest of whoever pings, if a member lives where it says that it is: strangers' count for
  // nothing.
  std::optional<std::uint32_t> digest_of(const Endpoint& sender, Bytes digest);

  std::size_t answered_ = 0;   // of the datagram that is being handled
  std::vector<Relay> relays_;  // in the order of their deadlines: all wait equally long
};

}  // namespace gossipod::swim
