#include "app/agent/catalog/service_feed.h"

#include <algorithm>
#include <set>
#include <string>

#include "app/net/on_io.h"

namespace gossipod::app::agent {

void ServiceFeed::add(const Changes& changes, Time happened) {
  Changes ready;
  for (ServiceChange change : changes) {
    if (const auto earlier = held_.extract(change.key())) {
      if (awaits_returns_ && !earlier.mapped().after) await_returns();  // more may follow
      earlier.mapped().merge(change);
      change = earlier.mapped();
    }
    if (change.is_empty()) continue;
    if (holds()) {
      held_.emplace(change.key(), change);
    } else {
      ready.push_back(std::move(change));
    }
  }
  if (!ready.empty()) sink_(std::move(ready), happened);
}

void ServiceFeed::on_view(const View& view) {
  if (std::exchange(view_, view).isolated && !view.isolated) await_returns();
  release();
}

void ServiceFeed::await_returns() {
  awaits_returns_ = true;
  call_after(timer_, return_time_, [this] {
    awaits_returns_ = false;
    release();
  });
}

void ServiceFeed::release() {
  if (holds()) return;
  // A member that has an instance of the service has returned, so its removals are final.
  std::set<std::pair<std::string, std::string>> returned;
  for (const auto& [key, change] : held_) {
    if (change.after) returned.emplace(change.name, change.node);
  }
  Changes ready;
  std::erase_if(held_, [&](const auto& entry) {
    const ServiceChange& change = entry.second;
    const bool due = !awaits_returns_ || returned.contains({change.name, change.node});
    if (due) ready.push_back(change);
    return due;
  });
  // An instance that has moved is removed first, as without a hold.
  std::ranges::stable_partition(ready, [](const ServiceChange& change) { return !change.after; });
  if (!ready.empty()) sink_(std::move(ready), std::chrono::steady_clock::now());
}

}  // namespace gossipod::app::agent
