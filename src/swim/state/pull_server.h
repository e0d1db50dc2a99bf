// PullServer: answers a pull with a record for each listed owner whose map is newer here.
#pragma once

#include <gossipod/limits.h>

#include <chrono>

#include "base/token_bucket.h"
#include "swim/state/replicas.h"
#include "wire/state_frame.h"

namespace gossipod::swim {

class PullServer {
 public:
  explicit PullServer(const Replicas& replicas) : replicas_{replicas} {}

  // The response borrows from the request and the replicas.
  [[nodiscard]] wire::PullResponse respond(TimePoint now, const wire::PullRequest& request);

 private:
  const Replicas& replicas_;
  TokenBucket budget_ =
      TokenBucket::per_second(limits::state_serving_bytes_max, std::chrono::seconds{2});
};

}  // namespace gossipod::swim
