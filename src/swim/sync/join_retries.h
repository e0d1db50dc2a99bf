// JoinRetries: repeats a join whose failure may be temporary. There are two such failures, and a
// ping distinguishes each from a permanent failure with the same symptom:
//
// - The seed closes the connection without responding. An overloaded member does that, but so does
//   another service, or a member with another label. Only the overloaded member answers the ping.
// - The seed knows this node's name at another address. If nothing answers there, it belongs to an
//   earlier run of this node, and the cluster is about to declare it dead.
//
// Threads: not thread-safe. Bounded by the number of joins in progress.
#pragma once

#include <gossipod/swim/types.h>

#include <vector>

#include "swim/gossip/transmitter.h"
#include "swim/members/node_view.h"

namespace gossipod::swim {

// A push-pull that this node starts.
struct PushPullRequest {
  IdentityRef peer{};  // if known
  Endpoint to = peer ? peer->endpoint() : Endpoint{};
  OperationId operation = 0;
  bool join = false;
  bool again = false;        // it catches up during a mass join
  bool incremental = false;  // it asks only for the members added since the last one
  // It lists only this node and the peer. Suspicions of others would come back as the peer's.
  bool brief = false;
  bool is_repeat = false;                   // see PushPull::repeat_of
  std::optional<Incarnation> accuses_at{};  // with `brief`: the peer is listed as a suspect
  std::uint32_t tries = 0;                  // earlier attempts
  TimePoint since{};                        // of the first attempt
};

struct JoinRetriesParts : NodeView {
  Transmitter& transmitter_;
};

class JoinRetries : private JoinRetriesParts {
 public:
  // Another member that has this node's name, according to a seed.
  struct Namesake {
    Endpoint endpoint;
    bool alive = false;  // not suspected or dead
  };

  explicit JoinRetries(const JoinRetriesParts& parts) : JoinRetriesParts{parts} {}

  // These return false if the failure is final.
  [[nodiscard]] bool retry_closed(TimePoint now, const PushPullRequest& join);
  [[nodiscard]] bool retry_name(TimePoint now, const PushPullRequest& join,
                                const Namesake& namesake);

  // Returns false if the ack does not answer one of these pings.
  bool on_ack(TimePoint now, SequenceNumber sequence);
  // Returns a join to repeat now.
  [[nodiscard]] std::optional<PushPullRequest> poll(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const {
    return retries_.empty() ? never : std::ranges::min_element(retries_, {}, &Retry::at)->at;
  }

 private:
  struct Retry {
    TimePoint at;
    PushPullRequest join;
  };
  struct Pinged {
    Endpoint endpoint;
    SequenceNumber sequence;
    TimePoint sent_at{};
    TimePoint answered_at = TimePoint::min();
  };

  void schedule(TimePoint now, Duration wait, PushPullRequest join);
  void ping(TimePoint now, const Endpoint& to, const IdentityRef& expected);
  [[nodiscard]] bool has_answered(const Endpoint& endpoint, TimePoint since) const;

  std::vector<Retry> retries_;
  std::vector<Pinged> pinged_;
};

}  // namespace gossipod::swim
