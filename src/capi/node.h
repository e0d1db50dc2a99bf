// gossipod_node: a Gossipod and its asynchronous operations.
//
// Threads: thread-safe. A blocked call holds its own references and does not touch this object
// again, so another thread may free the node meanwhile.
#pragma once

#include <gossipod/c.h>
#include <gossipod/gossipod.h>

#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "capi/operations.h"

struct gossipod_node {
 public:
  void begin(gossipod::Gossipod node) noexcept { node_.emplace(std::move(node)); }
  [[nodiscard]] gossipod::Gossipod& running() { return *node_; }
  [[nodiscard]] const gossipod::Gossipod& running() const { return *node_; }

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
  std::optional<gossipod::Gossipod> node_;  // destroyed first, which ends all operations
};
