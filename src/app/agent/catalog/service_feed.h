// ServiceFeed: passes on service changes, but holds them while the agent's view is unreliable.
// Held changes are merged per instance, so a partition that heals leaves none.
#pragma once

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "app/agent/view/view.h"
#include "app/services/service_change.h"

namespace gossipod::app::agent {

class ServiceFeed {
 public:
  using Changes = std::vector<ServiceChange>;
  using Time = std::chrono::steady_clock::time_point;
  using Sink = std::function<void(Changes, Time happened)>;

  // The first member that responds ends the isolation. The others have `return_time` to follow
  // before their instances are reported as removed.
  ServiceFeed(asio::io_context& io, Duration return_time, Sink sink)
      : return_time_{return_time}, sink_{std::move(sink)}, timer_{io} {}

  void add(const Changes& changes, Time happened);
  void on_view(const View& view);

 private:
  [[nodiscard]] bool holds() const { return view_.isolated || view_.in_doubt; }
  void await_returns();
  void release();

  const Duration return_time_;
  const Sink sink_;
  asio::steady_timer timer_;
  View view_;
  bool awaits_returns_ = false;
  std::map<ServiceChange::Key, ServiceChange> held_;
};

}  // namespace gossipod::app::agent
