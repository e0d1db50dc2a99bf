// PushPullRequest: a push-pull that this node starts.
#pragma once

#include <gossipod/swim/types.h>
#include <optional>

namespace gossipod::swim {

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

}  // namespace gossipod::swim
