// AwaitedPeers: the members of the snapshot that a starting agent waits for after a partition.
//
// A snapshot keeps failed members. So an agent that gets a prompt response waits for nobody.
#pragma once

#include <gossipod/endpoint.h>

#include <chrono>
#include <set>
#include <span>

namespace gossipod::app::agent {

class AwaitedPeers {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // A response counts as prompt until `deadline`.
  void expect(std::span<const Endpoint> peers, Time deadline) {
    peers_ = {peers.begin(), peers.end()};
    deadline_ = deadline;
  }
  void on_response(Time now) {
    if (now <= deadline_) clear();
  }
  void erase(const Endpoint& peer) { peers_.erase(peer); }
  void clear() { peers_.clear(); }

  [[nodiscard]] bool are_overdue(Time now) const { return !peers_.empty() && now > deadline_; }

 private:
  std::set<Endpoint> peers_;
  Time deadline_{};
};

}  // namespace gossipod::app::agent
