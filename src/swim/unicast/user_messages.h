// UserMessages: an application's messages for one member, as datagrams or over streams.
//
// Threads: not thread-safe.
#pragma once

#include <gossipod/swim/types.h>

#include <cstdint>
#include <string_view>
#include <vector>

#include "swim/gossip/announced_names.h"
#include "swim/gossip/transmitter.h"
#include "swim/members/node_view.h"
#include "swim/unicast/reliable_queue.h"
#include "swim/unicast/unit_trials.h"

namespace gossipod::swim {

struct UserMessagesParts : NodeView {
  Transmitter& transmitter_;
  ReliableQueue& reliable_;
  OutgoingNames& names_;
  AnnouncedNames& announced_;
  Probes& probes_;
};

class UserMessages : private UserMessagesParts {
 public:
  explicit UserMessages(const UserMessagesParts& parts) : UserMessagesParts{parts} {}

  void on_datagram(TimePoint now, const Arrival& arrival, const wire::User& message);
  void on_announcement(TimePoint now, const Arrival& arrival, std::int64_t number,
                       std::string_view name);
  void on_reliable(TimePoint now, const Endpoint& from, const wire::User& message);
  void send(TimePoint now, OperationId operation, const Peer& to, Bytes payload);
  void send_reliable(TimePoint now, OperationId operation, const Peer& to, Bytes payload);
  [[nodiscard]] std::size_t max_bytes() const { return context_.packet_room - 1; }  // for send()

 private:
  // A datagram that has overtaken the announcement of its sender.
  struct Held {
    Arrival arrival;
    std::vector<std::uint8_t> payload;
  };

  [[nodiscard]] std::string_view member_at(const Endpoint& source) const;
  void hold(const Arrival& arrival, Bytes payload);
  [[nodiscard]] ReliableQueue::Message encode_reliable(OperationId operation, const Peer& to,
                                                       const wire::User& message);
  [[nodiscard]] IdentityRef known(const Peer& peer) const;

  std::vector<Held> held_;
  UnitTrials units_{table_, transmitter_, probes_};
};

}  // namespace gossipod::swim
