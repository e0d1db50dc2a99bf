// Log: the agent's lines in Serf's form, the last of them kept, and who listens to them.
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
    std::string text;  // "2026/01/02 15:04:05 [INFO] agent: joined: 1 nodes", without a line end
    [[nodiscard]] std::string_view message() const;  // "agent: joined: 1 nodes"
  };

  // May write to the log, and end subscriptions.
  using Listener = std::function<void(const Line&)>;
  // The listener is called while this is held. It may outlive the log.
  using Subscription = std::shared_ptr<void>;

  static constexpr std::size_t lines_kept = 512;

  // "component: text". Control characters are escaped here, so strangers may be quoted as they are.
  void write(Level level, std::string_view message);
  void debug(std::string_view message) { write(Level::debug, message); }
  void info(std::string_view message) { write(Level::info, message); }
  void warn(std::string_view message) { write(Level::warn, message); }
  void error(std::string_view message) { write(Level::error, message); }

  // Of `least` and above: the kept lines before this returns, then each new one.
  [[nodiscard]] Subscription subscribe(Level least, Listener listener);

 private:
  struct Subscriber {
    Level least;
    Listener listener;
  };

  std::deque<Line> kept_;
  std::vector<std::weak_ptr<Subscriber>> subscribers_;
};

// TRACE, DEBUG, INFO, WARN, ERR; read in any case.
[[nodiscard]] const char* level_name(Log::Level level);
[[nodiscard]] std::optional<Log::Level> parse_level(std::string_view name);

}  // namespace gossipod::app::agent
