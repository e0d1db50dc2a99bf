// Replicator: replicated state as one part of a node. It decodes the messages and routes them to
// the other classes of this folder. It exists only with Config::state, and only reads the
// membership.
#pragma once

#include <gossipod/state.h>
#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <optional>

#include "swim/health/observations.h"
#include "swim/state/own_map.h"
#include "swim/state/publisher.h"
#include "swim/state/pull_server.h"
#include "swim/state/puller.h"
#include "swim/state/replicas.h"
#include "swim/state/support_finder.h"
#include "swim/state/sync_calls.h"

namespace gossipod::swim {

struct ReplicatorParts {
  Context& context_;
  MemberTable& table_;
  Exchanges& exchanges_;
  Probes& probes_;
  const Observations& observed_;
};

class Replicator final : private ReplicatorParts,
                         private LivenessListener,
                         private ProbeOwner,
                         private StreamOwner {
 public:
  Replicator(const ReplicatorParts& parts, TimePoint now, Duration wall_clock);

  // --- The application
  Result<Stamp> update(TimePoint now, const StateBatch& batch);
  void sync(TimePoint now, OperationId operation);
  [[nodiscard]] Replicas& replicas() { return replicas_; }

  // --- Packets
  void on_frame(TimePoint now, const Endpoint& from, Bytes encoded);
  void on_ping(TimePoint now, const wire::Ping& ping);
  // The target of a probe has answered directly.
  void on_probe_ack(TimePoint now, const Identity& target, const wire::Ack& ack);
  // It has answered after the direct ping timed out, so no digests were compared.
  void on_indirect_answer(TimePoint now, const Identity& target);
  [[nodiscard]] std::optional<Transmit> poll(TimePoint now, MutableBytes out) {
    return publisher_.poll(now, out);
  }

  // Answers a TCP ping that has a state_request.
  void on_request(TimePoint now, StreamId stream, const wire::Ping& ping);

  // Runs whatever is due. Call after each input.
  void settle(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;

 private:
  void on_liveness(TimePoint now, MemberIndex member, bool live) override;
  // The pings of SupportFinder.
  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;
  void on_timeout(TimePoint now, const Probe& probe) override;
  // The streams of Puller.
  void on_opened(const Exchange& exchange) override;
  void on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) override;
  void on_closed(TimePoint now, const Exchange& exchange, const Error* why) override;
  void on_ping_answer(TimePoint now, MemberIndex member, bool has_state, Bytes payload);
  void on_capable(TimePoint now, MemberIndex member);
  // Returns false if the record is malformed.
  bool apply(TimePoint now, MemberIndex member, const wire::StateRecord& record,
             Duration fetch_delay);
  void announce(TimePoint now, MemberIndex member, Stamp stamp);
  // Follows up on a change of the replica, which had the given support before.
  void on_changed(TimePoint now, MemberIndex member, Replica::Support before, Duration delay);

  Replicas replicas_{context_, table_};
  OwnMap own_map_{context_, replicas_};
  PullServer server_{replicas_};
  Publisher publisher_;
  SupportFinder finder_;
  SyncCalls syncs_{context_, table_, replicas_};
  Puller puller_;
};

}  // namespace gossipod::swim
