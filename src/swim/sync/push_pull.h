// PushPull: runs the push-pulls that this node starts. In each, both sides send their member lists.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include "swim/sync/push_pull_encoder.h"
#include "swim/sync/push_pull_merger.h"
#include "swim/sync/seeds.h"

namespace gossipod::swim {

struct PushPullParts : NodeView {
  Exchanges& exchanges_;
  PushPullEncoder& encoder_;
  PushPullMerger& merger_;
  NameCheck& names_;
  MassJoin& mass_join_;
  JoinRetries& retries_;
  Seeds& seeds_;
};

class PushPull final : private PushPullParts, private StreamOwner {
 public:
  explicit PushPull(const PushPullParts& parts) : PushPullParts{parts} {}

  void join(TimePoint now, const Peer& to, OperationId operation = 0);
  void dial(TimePoint now, PushPullRequest request);
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const {
    return std::min(retries_.next_deadline(), mass_join_.next_deadline());
  }
  void report_failure(TimePoint now, const Exchange& exchange, const Error& why,
                      OperationId operation = 0);

 private:
  void on_opened(const Exchange& exchange) override;
  void on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) override;
  void on_closed(TimePoint now, const Exchange& exchange, const Error* why) override;
  void open(TimePoint now, PushPullRequest request);
  void end(TimePoint now, const Exchange& exchange, const PushPullRequest& request,
           const std::optional<Error>& why, bool reached_self = false);
  // Returns an error if a live member cannot reach this node: see NodeContext::check_peer.
  [[nodiscard]] std::optional<Error> check_members() const;
  // Returns a second push-pull if the peer that has responded is still listed as left. It refutes
  // that only after its response, and does not gossip to this node if it has removed it too.
  [[nodiscard]] std::optional<PushPullRequest> repeat_of(TimePoint now,
                                                         const PushPullRequest& request,
                                                         const wire::PushPull& response) const;

  std::map<std::uint32_t, PushPullRequest> running_;  // by stream
};

}  // namespace gossipod::swim
