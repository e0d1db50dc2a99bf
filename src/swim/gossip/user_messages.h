// UserMessages: sends an application's message to one member, as a datagram or over a stream.
//
// Threads: not thread-safe.
#pragma once

#include <gossipod/swim/types.h>

#include "swim/context.h"
#include "swim/members/member_table.h"
#include "swim/sync/exchanges.h"
#include "swim/transmitter.h"

namespace gossipod::swim {

class UserMessages {
 public:
  UserMessages(Context& context, MemberTable& table, Transmitter& transmitter, Exchanges& exchanges)
      : context_{context}, table_{table}, transmitter_{transmitter}, exchanges_{exchanges} {}

  void deliver(TimePoint now, const Endpoint& from, Bytes payload, bool reliable) {
    context_.deliver(now, {.from = from, .payload = payload, .reliable = reliable});
  }
  void send(TimePoint now, OperationId operation, const Peer& to, Bytes payload);
  void send_reliable(TimePoint now, OperationId operation, const Peer& to, Bytes payload);

 private:
  [[nodiscard]] IdentityRef known(const Peer& peer) const;
  void refuse(OperationId operation, std::size_t bytes, std::size_t bytes_max);

  Context& context_;
  MemberTable& table_;
  Transmitter& transmitter_;
  Exchanges& exchanges_;
};

}  // namespace gossipod::swim
