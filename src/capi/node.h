// gossipod_node: a Gossipod and its asynchronous operations.
//
// Threads: thread-safe. A blocked call holds its own references and does not touch this object
// again, so another thread may free the node meanwhile.
#pragma once

#include <gossipod/c.h>
#include <gossipod/gossipod.h>

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "capi/callbacks.h"
#include "capi/operations.h"

namespace gossipod::inline v0 {
class Serf;  // incomplete here, so that a program without a Serf member does not link that layer
}

struct gossipod_node {
 public:
  void begin(gossipod::Gossipod node) noexcept { node_ = &plain_.emplace(std::move(node)); }
  void begin(std::shared_ptr<gossipod::Serf> serf, gossipod::Gossipod& its_node) noexcept {
    serf_ = std::move(serf);
    node_ = &its_node;
  }
  [[nodiscard]] gossipod::Gossipod& running() { return *node_; }
  [[nodiscard]] const gossipod::Gossipod& running() const { return *node_; }
  [[nodiscard]] gossipod::Serf* serf() const { return serf_.get(); }  // null for a plain node

  [[nodiscard]] std::shared_ptr<gossipod::capi::Operations> operations() const {
    if (!forked()) return operations_;
    std::call_once(copied_,
                   [this] { child_operations_ = std::make_shared<gossipod::capi::Operations>(); });
    return child_operations_;
  }

 private:
  // Only a node inherited through fork() has an empty local member.
  [[nodiscard]] bool forked() const {
    return !node_->is_running() && node_->local_member().name.empty();
  }

  const std::shared_ptr<gossipod::capi::Operations> operations_ =
      std::make_shared<gossipod::capi::Operations>();
  // A forked child needs its own Operations: the inherited mutex may be locked forever, and the
  // descriptor is shared with the parent.
  mutable std::once_flag copied_;
  mutable std::shared_ptr<gossipod::capi::Operations> child_operations_;
  gossipod::Gossipod* node_ = nullptr;
  // One of these is set. It is destroyed first, which ends all operations.
  std::optional<gossipod::Gossipod> plain_;
  std::shared_ptr<gossipod::Serf> serf_;
};

namespace gossipod::capi {

// Starts the node and calls begin() on the handle. It must not fail once the node runs, because the
// first event waits for Callbacks::begin(). The callbacks are null if there are no handlers.
using Starter = std::function<Result<void>(const Config&, Parts, const std::shared_ptr<Callbacks>&,
                                           gossipod_node&)>;
[[nodiscard]] Result<void> start(const gossipod_config& config, const gossipod_handlers* handlers,
                                 gossipod_node** node, const Starter& starter);

// Runs a blocking join and fills in `each`, which may be null.
using Joiner = std::function<Result<JoinReport>(const std::vector<std::string>&)>;
gossipod_status join(const char* const* seeds, std::size_t count, gossipod_status* each,
                     gossipod_error* error, const Joiner& joiner) noexcept;

}  // namespace gossipod::capi
