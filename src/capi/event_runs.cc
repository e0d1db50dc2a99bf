// gossipod_event_runs: many events taken at once, with consecutive messages packed together.
//
// Threads: a cursor belongs to one thread at a time. Ownership: it may outlive its node.
#include <gossipod/assert.h>
#include <gossipod/c.h>
#include <gossipod/event.h>

#include <cstddef>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "capi/failures.h"
#include "capi/node.h"
#include "capi/views.h"

namespace capi = gossipod::capi;

struct gossipod_event_runs {
 public:
  void add(gossipod::Event&& event) {
    if (runs_.empty() || !continues(runs_.back().first, event)) {
      runs_.emplace_back().first = std::move(event);
      return;
    }
    runs_.back().data += event.data;
    runs_.back().sizes.push_back(event.data.size());
  }

  const gossipod_event_run* next() {
    if (view_) {
      view_.reset();
      runs_.pop_front();
    }
    if (runs_.empty()) return nullptr;
    const Run& run = runs_.front();
    shown_ = {.struct_size = sizeof shown_,
              .first = &view_.emplace(run.first),
              .data = {run.data.data(), run.data.size()},
              .sizes = run.sizes.data(),
              .count = run.sizes.size()};
    return &shown_;
  }

 private:
  struct Run {
    gossipod::Event first;
    std::string data;
    std::vector<std::size_t> sizes;
  };

  static bool continues(const gossipod::Event& first, const gossipod::Event& event) {
    return first.kind == gossipod::Event::Kind::message && event.kind == first.kind &&
           event.from == first.from && event.reliable == first.reliable &&
           event.sender_name == first.sender_name;
  }

  std::list<Run> runs_;
  std::optional<capi::EventView> view_;  // of the first run, once it has been returned
  gossipod_event_run shown_{};
};

gossipod_event_runs* gossipod_event_runs_take(gossipod_node* node, size_t limit) {
  GOSSIPOD_ASSERT(node != nullptr);
  std::unique_ptr<gossipod_event_runs> runs;
  // If memory runs out, the caller still gets the events that were taken before.
  capi::call_or_default([&] {
    runs = std::make_unique<gossipod_event_runs>();
    for (std::size_t taken = 0; taken < limit; ++taken) {
      auto event = node->running().next_event();
      if (!event) return;
      runs->add(*std::move(event));
    }
  });
  return runs.release();
}

const gossipod_event_run* gossipod_event_runs_next(gossipod_event_runs* runs) {
  GOSSIPOD_ASSERT(runs != nullptr);
  return capi::call_or_default([&] { return runs->next(); });
}

void gossipod_event_runs_free(gossipod_event_runs* runs) { delete runs; }
