// EventLog: recent events, encoded as text/event-stream, and their subscribers. All streams read
// from the same buffer, so a slow subscriber uses no extra memory for them.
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
    std::vector<std::string> kinds{};    // empty selects all kinds
    std::optional<std::string> after{};  // an id, "0" for all retained, or unset for new
    std::uint64_t last = UINT64_MAX;     // maximum number to replay with "0"
  };

  // `process` is the prefix of event ids. `delays` is borrowed and records delivery latency.
  EventLog(std::string process, Histogram& delays)
      : process_{std::move(process)}, delays_{delays} {}

  void add(const Json& event, Time happened);
  // Sends the event to the open streams only, without an id, so that it evicts no other event. It
  // replaces an unread event with the same `subject`.
  void send_latest(const std::string& subject, const Json& event);
  [[nodiscard]] std::string last_id() const { return id(end_ - 1); }
  // The start of a stream. Its id lets a client resume even if it has received no event.
  [[nodiscard]] std::string opening(const Selection& selection) const;
  // Returns null at the stream limit. The stream must not be read after the log is destroyed.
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

// Encodes one server-sent event without an id.
[[nodiscard]] std::string stream_event(std::string_view kind, const Json& data);

}  // namespace gossipod::app::agent
