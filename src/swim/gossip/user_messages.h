// UserMessages: what applications say to each other: as a datagram, reliably by stream, or to
// everybody by gossip; and what arrives of it, in the order of arrival.
//
// A broadcast is passed on by whoever gets it, once: memberlist leaves that to applications, and so
// does nothing for those its author does not happen to tell. It travels as a user message like any
// other, which all implementations deliver, behind a mark that only we understand.
//
// Threads: none.
#pragma once

#include <gossipod/swim/types.h>

#include "swim/context.h"
#include "swim/gossip/broadcast_log.h"
#include "swim/gossip/dissemination.h"
#include "swim/gossip/recent_broadcasts.h"
#include "swim/members/member_table.h"
#include "swim/sync/comparison.h"
#include "swim/sync/exchanges.h"
#include "swim/transmitter.h"

namespace gossipod::swim {

class UserMessages {
 public:
  UserMessages(Context& context, MemberTable& table, Dissemination& dissemination,
               Transmitter& transmitter, Exchanges& exchanges, Comparison& comparison,
               BroadcastLog& known, RecentBroadcasts& recent)
      : context_{context},
        table_{table},
        dissemination_{dissemination},
        transmitter_{transmitter},
        exchanges_{exchanges},
        comparison_{comparison},
        known_{known},
        recent_{recent} {}

  void deliver(TimePoint now, const Endpoint& from, Bytes payload, bool reliable);
  // The user message that comes next from there is a broadcast, if the nack is a mark. False: it is
  // a nack.
  bool on_mark(const Arrival& arrival, const wire::Nack& mark);
  void on_message(TimePoint now, const Arrival& arrival, Bytes payload);

  void send(TimePoint now, OperationId operation, const Peer& to, Bytes payload);
  void send_reliable(TimePoint now, OperationId operation, const Peer& to, Bytes payload);
  void broadcast(TimePoint now, OperationId operation, Bytes payload);

 private:
  [[nodiscard]] IdentityRef known(const Peer& peer) const;
  struct Mark {
    Endpoint from;
    TimePoint at;
    std::int64_t broadcast = 0;
    std::uint32_t id = 0;  // of a short mark
  };
  // Another broadcast that we have heard, or made.
  void keep(TimePoint now, std::int64_t number, const std::optional<Dissemination::Ticket>& ticket,
            Bytes payload);
  void refuse(OperationId operation, std::size_t bytes, std::size_t bytes_max);

  Context& context_;
  MemberTable& table_;
  Dissemination& dissemination_;
  Transmitter& transmitter_;
  Exchanges& exchanges_;
  Mark marked_;
  Comparison& comparison_;
  BroadcastLog& known_;
  RecentBroadcasts& recent_;
};

}  // namespace gossipod::swim
