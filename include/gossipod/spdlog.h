// SpdlogObserver: writes each log record (Fact) to spdlog as one line, at the record's level.
//
//   gossipod::Parts parts;
//   parts.observer = std::make_shared<gossipod::SpdlogObserver>(spdlog::default_logger());
//
// docs/metrics.md lists the records. Text from peers is escaped and is never used as a format
// string. Requires the spdlog headers (libspdlog-dev).
//
// Threads: on_log_record runs on the protocol thread, so use an asynchronous logger if the sinks
// are slow. A logger shared with other nodes or with the application needs thread-safe (_mt) sinks.
#pragma once

#include <gossipod/observer.h>
#include <spdlog/logger.h>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <string>
#include <utility>

namespace gossipod::inline v0 {

class SpdlogObserver final : public Observer {
 public:
  // Logs records at or above the logger's current level.
  explicit SpdlogObserver(const std::shared_ptr<spdlog::logger>& logger)
      : SpdlogObserver{logger, level_of(logger->level())} {}
  // Passes records at or above `level` to the logger. Use this if the logger's level changes while
  // the node runs.
  SpdlogObserver(std::shared_ptr<spdlog::logger> logger, Fact::Level level)
      : logger_{std::move(logger)}, level_{level} {}

  [[nodiscard]] Fact::Level level() const noexcept override { return level_; }
  void on_log_record(const Fact& fact) noexcept override {
    const std::string line = to_string(fact);
    // Skip the level, which spdlog adds itself.
    const std::size_t start = std::min(line.find(' ') + 1, line.size());
    logger_->log(level_of(fact.level),
                 spdlog::string_view_t{line.data() + start, line.size() - start});
  }

 private:
  static Fact::Level level_of(spdlog::level::level_enum level) {
    switch (level) {
      case spdlog::level::trace:
        return Fact::Level::trace;
      case spdlog::level::debug:
        return Fact::Level::debug;
      case spdlog::level::info:
        return Fact::Level::info;
      case spdlog::level::warn:
        return Fact::Level::warning;
      default:
        return Fact::Level::error;
    }
  }
  static spdlog::level::level_enum level_of(Fact::Level level) {
    switch (level) {
      case Fact::Level::trace:
        return spdlog::level::trace;
      case Fact::Level::debug:
        return spdlog::level::debug;
      case Fact::Level::info:
        return spdlog::level::info;
      case Fact::Level::warning:
        return spdlog::level::warn;
      case Fact::Level::error:
        return spdlog::level::err;
    }
    return spdlog::level::err;
  }

  std::shared_ptr<spdlog::logger> logger_;
  Fact::Level level_;
};

}  // namespace gossipod::inline v0
