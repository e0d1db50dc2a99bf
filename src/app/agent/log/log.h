// Log: formats log lines as Serf does, retains the most recent ones and passes them to listeners.
//
// Threads: the io_context's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app::agent {

class Log {
 public:
  enum class Level : std::uint8_t { trace, debug, info, warn, error };

  struct Line {
    Level level = Level::info;
    std::string text;  // "2026/01/02 15:04:05 [INFO] agent: joined: 1 nodes", no newline
    [[nodiscard]] std::string_view message() const;  // "agent: joined: 1 nodes"
  };

  // A listener may write to the log and cancel subscriptions.
  using Listener = std::function<void(const Line&)>;
  // The listener is called as long as this handle exists. The handle may outlive the log.
  using Subscription = std::shared_ptr<void>;

  static constexpr std::size_t lines_kept = 512;

  // `message` is "component: text". Control characters are escaped, so untrusted text is safe.
  void write(Level level, std::string_view message);
  void debug(std::string_view message) { write(Level::debug, message); }
  void info(std::string_view message) { write(Level::info, message); }
  void warn(std::string_view message) { write(Level::warn, message); }
  void error(std::string_view message) { write(Level::error, message); }

  // Delivers lines of level `minimum` and above: first the retained ones, then each new one.
  [[nodiscard]] Subscription subscribe(Level minimum, Listener listener);

 private:
  struct Subscriber {
    Level minimum;
    Listener listener;
  };

  std::deque<Line> kept_;
  std::vector<std::weak_ptr<Subscriber>> subscribers_;
};

// TRACE, DEBUG, INFO, WARN, ERR; parsing is case-insensitive.
[[nodiscard]] const char* level_name(Log::Level level);
[[nodiscard]] std::optional<Log::Level> parse_level(std::string_view name);

}  // namespace gossipod::app::agent
