// ServiceFeed: passes on service changes, but holds them while the agent's view is unreliable.
// Held changes are merged per instance, so a partition that heals leaves none. The agent's own
// instances do not depend on the view.
#pragma once

#include <array>
#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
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
  ServiceFeed(asio::io_context& io, std::string own_name, Duration return_time, Sink sink)
      : own_name_{std::move(own_name)},
        return_time_{return_time},
        sink_{std::move(sink)},
        timer_{io} {}

  // For the instances of the agent's previous run. Each is reported as new if it returns in time,
  // and otherwise as removed.
  void expect(const Changes& removals);
  void add(const Changes& changes, Time happened);
  void on_view(const View& view);

 private:
  // A service's name with a member, or with a host and port. Receivers identify instances by
  // either.
  using Place = std::tuple<std::string, std::string, std::optional<std::uint16_t>>;

  [[nodiscard]] static std::array<Place, 2> places_of(const ServiceChange& change);
  [[nodiscard]] bool must_wait(const ServiceChange& change) const;
  void hold(const ServiceChange& change);
  std::optional<ServiceChange> take_held(const ServiceChange::Key& key);
  void await_returns();
  void release();
  void report(Changes changes, Time happened);

  const std::string own_name_;
  const Duration return_time_;
  const Sink sink_;
  asio::steady_timer timer_;
  View view_;
  bool awaits_returns_ = false;
  std::map<ServiceChange::Key, ServiceChange> held_;
  std::map<ServiceChange::Key, ServiceChange> expected_;  // until reported in either way
  std::multiset<Place> vacated_;                          // by the removals in `held_`
};

}  // namespace gossipod::app::agent
