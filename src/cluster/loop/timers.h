// Timers: the delayed calls of one node. They share an alarm, which exists only while one waits.
//
// Threads: loop thread only.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "runtime/alarm.h"

namespace gossipod::cluster {

class Timers {
 public:
  void open(Loop& loop) { loop_ = &loop; }
  // Drops the waiting calls, and any that are added later.
  void close() {
    loop_ = nullptr;
    alarm_.reset();
    calls_.clear();
  }

  void call_in(Duration delay, std::function<void()> call) {
    if (loop_ == nullptr) return;
    if (!alarm_) alarm_.emplace(*loop_, [this](TimePoint now) { run_due(now); });
    calls_.emplace(loop_->now() + delay, std::move(call));
    alarm_->set(calls_.begin()->first);
  }

 private:
  void run_due(TimePoint now) {
    while (!calls_.empty() && calls_.begin()->first <= now)
      calls_.extract(calls_.begin()).mapped()();
    if (calls_.empty()) return alarm_.reset();
    alarm_->set(calls_.begin()->first);
  }

  Loop* loop_ = nullptr;
  std::multimap<TimePoint, std::function<void()>> calls_;
  std::optional<runtime::Alarm> alarm_;
};

}  // namespace gossipod::cluster
