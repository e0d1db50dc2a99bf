// SourceQueue: a queue of streams that serves their source addresses in turn, so that the many
// streams of one source do not delay those of another.
//
// Threads: one.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/numbers.h>

#include <deque>
#include <list>
#include <map>

#include "base/source.h"

namespace gossipod::runtime {

class SourceQueue {
 public:
  [[nodiscard]] bool empty() const { return order_.empty(); }

  void push(const Endpoint& from, StreamId stream) {
    const auto [entry, is_new] = waiting_.try_emplace(source_of(from));
    entry->second.push_back(stream);
    if (is_new) order_.push_back(entry);
  }

  // The queue must not be empty.
  [[nodiscard]] StreamId pop() {
    const Waiting::iterator entry = order_.front();
    order_.pop_front();
    const StreamId stream = entry->second.front();
    entry->second.pop_front();
    if (entry->second.empty()) {
      waiting_.erase(entry);
    } else {
      order_.push_back(entry);
    }
    return stream;
  }

 private:
  using Waiting = std::map<Source, std::list<StreamId>>;

  Waiting waiting_;
  std::deque<Waiting::iterator> order_;
};

}  // namespace gossipod::runtime
