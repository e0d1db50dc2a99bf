#include "app/agent/catalog/service_feed.h"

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
  Changes ready;
  std::erase_if(held_, [&](const auto& entry) {
    const bool due = entry.second.after || !awaits_returns_;
    if (due) ready.push_back(entry.second);
    return due;
  });
  if (!ready.empty()) sink_(std::move(ready), std::chrono::steady_clock::now());
}

}  // namespace gossipod::app::agent
