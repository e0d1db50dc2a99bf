// StateWatch: one client's subscription to replicated state.
//
// It remembers the snapshots that the client has seen and computes each record on demand. A slow
// client therefore skips versions, but needs no queue and always reaches the latest content.
#pragma once

#include <gossipod/serf.h>
#include <gossipod/state.h>

#include <deque>
#include <optional>
#include <set>
#include <string>

#include "app/agent/rpc/messages.h"

namespace gossipod::app::agent::rpc {

class StateWatch {
 public:
  // Without `member`, it watches all members. Borrows `node`.
  StateWatch(std::optional<std::string> member, std::string prefix, const Serf& node);

  void on_changed(const std::string& member);
  // Returns nullopt if the client is up to date.
  [[nodiscard]] std::optional<StateRecord> next();

 private:
  std::optional<std::string> member_;
  std::string prefix_;
  const Serf& node_;
  bool started_ = false;
  States seen_;
  std::deque<std::string> queue_;  // in order of arrival, so that a busy member starves no other
  std::set<std::string> queued_;
};

}  // namespace gossipod::app::agent::rpc
