// EventLog: the last events, ready to be sent as text/event-stream, and who follows them. All
// streams read the same bytes, so a slow one holds no memory.
#pragma once

#include <gossipod/histogram.h>

#include <chrono>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/http/message.h"
#include "app/text/event_json.h"

namespace gossipod::app::agent {

class EventLog {
 public:
  using Time = std::chrono::steady_clock::time_point;

  struct Selection {
    std::vector<std::string> kinds{};    // none: all
    std::optional<std::string> after{};  // an id, or "0" for all that is kept; none: from now on
    std::uint64_t last = UINT64_MAX;     // with "0": so many at most
  };

  // `process` begins each id. `delays`, which is borrowed, gets the time until an event is sent.
  EventLog(std::string process, Histogram& delays)
      : process_{std::move(process)}, delays_{delays} {}

  void add(const Json& event, Time happened);
  [[nodiscard]] std::string last_id() const { return id(end_ - 1); }
  // Null: there are too many. It must not be read after this is destroyed.
  [[nodiscard]] std::shared_ptr<http::Stream> follow(Selection selection);

 private:
  class Reader;
  struct Entry {
    std::string kind;
    std::string text;
    Time happened;
  };
  [[nodiscard]] std::string id(std::uint64_t number) const;
  [[nodiscard]] std::uint64_t first() const { return end_ - entries_.size(); }
  [[nodiscard]] std::uint64_t start_of(const Selection& selection) const;

  std::string process_;
  Histogram& delays_;
  std::deque<Entry> entries_;
  std::uint64_t end_ = 1;  // the next event's number
  std::size_t bytes_ = 0;
  std::vector<std::weak_ptr<Reader>> readers_;
};

// One event of a stream, without an id.
[[nodiscard]] std::string stream_event(std::string_view kind, const Json& data);

}  // namespace gossipod::app::agent
