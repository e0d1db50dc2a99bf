#include "app/agent/catalog/event_log.h"

#include <algorithm>
#include <format>
#include <map>
#include <utility>

#include "app/agent/catalog/limits.h"
#include "base/text.h"

namespace gossipod::app::agent {

std::string stream_event(std::string_view kind, const Json& data) {
  return std::format("event: {}\ndata: {}\n", kind, json_line(data));
}

class EventLog::Reader final : public http::Stream {
 public:
  Reader(EventLog& log, std::vector<std::string> kinds, std::uint64_t next)
      : log_{log}, kinds_{std::move(kinds)}, next_{next}, first_live_{log.end_} {}

  void on_added(const Entry& entry) {
    if (wants(entry.kind)) {
      unread_ += entry.text.size();
      wake();
    } else if (next_ + 1 == log_.end_) {
      ++next_;
    }
  }

  void on_latest(const std::string& subject, std::string_view kind, const std::string& text) {
    if (!wants(kind)) return;
    latest_bytes_ += text.size();
    latest_bytes_ -= std::exchange(latest_[subject], text).size();
    wake();
  }

  std::string read() override {
    constexpr std::size_t bytes_at_once = 16 * client_limits::kib;
    if (next_ < log_.first()) {
      next_ = log_.end_;
      unread_ = 0;
      return "id: " + log_.last_id() + "\n" + stream_event("reset", json_of_kind("reset"));
    }
    std::string text;
    for (; next_ < log_.end_ && text.size() < bytes_at_once; ++next_) {
      const Entry& entry = log_.entries_[static_cast<std::size_t>(next_ - log_.first())];
      if (!wants(entry.kind)) continue;
      text += entry.text;
      if (next_ < first_live_) continue;
      unread_ -= entry.text.size();
      log_.delays_.observe(std::chrono::steady_clock::now() - entry.happened);
    }
    while (!latest_.empty() && text.size() < bytes_at_once) {
      auto event = latest_.upper_bound(last_subject_);  // in turn, so that no subject starves
      if (event == latest_.end()) event = latest_.begin();
      text += event->second;
      latest_bytes_ -= event->second.size();
      last_subject_ = std::move(latest_.extract(event).key());
    }
    return text;
  }

  [[nodiscard]] std::size_t unread() const override { return unread_ + latest_bytes_; }
  [[nodiscard]] bool ended() const override { return false; }

 private:
  [[nodiscard]] bool wants(std::string_view kind) const {
    return kinds_.empty() || std::ranges::count(kinds_, kind) > 0;
  }

  EventLog& log_;
  std::vector<std::string> kinds_;
  std::uint64_t next_;
  std::uint64_t first_live_;  // replayed events are excluded from delays and from unread_
  std::size_t unread_ = 0;
  std::map<std::string, std::string> latest_;  // unread events that are not in the log, by subject
  std::size_t latest_bytes_ = 0;
  std::string last_subject_;
};

std::string EventLog::id(std::uint64_t number) const {
  return std::format("{}-{}", process_, number);
}

void EventLog::add(const Json& event, Time happened) {
  const auto& kind = event["kind"].get_ref<const std::string&>();
  entries_.push_back(
      {kind, std::format("id: {}\n{}", id(end_++), stream_event(kind, event)), happened});
  bytes_ += sizeof(Entry) + entries_.back().text.size();
  for (const auto& weak : readers_) {
    if (const auto reader = weak.lock()) reader->on_added(entries_.back());
  }
  while (entries_.size() > client_limits::events || bytes_ > client_limits::event_bytes) {
    bytes_ -= sizeof(Entry) + entries_.front().text.size();
    entries_.pop_front();
  }
}

void EventLog::send_latest(const std::string& subject, const Json& event) {
  const auto& kind = event["kind"].get_ref<const std::string&>();
  const std::string text = stream_event(kind, event);
  for (const auto& weak : readers_) {
    if (const auto reader = weak.lock()) reader->on_latest(subject, kind, text);
  }
}

// A result below first() makes the reader receive a "reset" event.
std::uint64_t EventLog::start_of(const Selection& selection) const {
  if (!selection.after) return end_;
  std::string_view rest = *selection.after;
  if (rest == "0") return end_ - std::min<std::uint64_t>(selection.last, entries_.size());
  if (take_until(rest, '-') != process_) return 0;
  const auto number = parse_number(rest);
  return number && *number < end_ ? *number + 1 : 0;
}

std::string EventLog::opening(const Selection& selection) const {
  const std::uint64_t next = start_of(selection);
  // A client that is due a "reset" event keeps its old id until it has received that event.
  return next < first() ? "retry: 2000\n\n" : std::format("retry: 2000\nid: {}\n\n", id(next - 1));
}

std::shared_ptr<http::Stream> EventLog::follow(Selection selection) {
  std::erase_if(readers_, [](const auto& reader) { return reader.expired(); });
  if (readers_.size() >= client_limits::event_streams) return nullptr;
  const std::uint64_t next = start_of(selection);
  auto reader = std::make_shared<Reader>(*this, std::move(selection.kinds), next);
  readers_.push_back(reader);
  return reader;
}

}  // namespace gossipod::app::agent
