#include "app/agent/log/log.h"

#include <algorithm>
#include <array>
#include <utility>

#include "app/text/secrets.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

constexpr std::array level_names{"TRACE", "DEBUG", "INFO", "WARN", "ERR"};
constexpr std::size_t message_bytes_max = 9000;  // room for the output of a script

}  // namespace

std::string_view Log::Line::message() const {
  return std::string_view{text}.substr(text.find("] ") + 2);
}

void Log::write(Level level, std::string_view message) {
  Line line{level, local_time("%Y/%m/%d %T") + " [" + level_name(level) + "] " +
                       without_secrets(escaped(message.substr(0, message_bytes_max)))};
  if (message.size() > message_bytes_max) line.text += "...";
  if (kept_.size() == lines_kept) kept_.pop_front();
  kept_.push_back(line);

  const auto subscribers = subscribers_;  // listeners may change the list
  for (const auto& weak : subscribers) {
    const auto subscriber = weak.lock();
    if (subscriber && level >= subscriber->minimum) subscriber->listener(line);
  }
}

Log::Subscription Log::subscribe(Level minimum, Listener listener) {
  const auto kept = kept_;  // the listener may write
  for (const Line& line : kept) {
    if (line.level >= minimum) listener(line);
  }
  std::erase_if(subscribers_, [](const auto& weak) { return weak.expired(); });
  auto subscriber = std::make_shared<Subscriber>(Subscriber{minimum, std::move(listener)});
  subscribers_.push_back(subscriber);
  return subscriber;
}

const char* level_name(Log::Level level) { return level_names.at(static_cast<std::size_t>(level)); }

std::optional<Log::Level> parse_level(std::string_view name) {
  const auto* const found = std::ranges::find(level_names, upper_case(name));
  if (found == level_names.end()) return std::nullopt;
  return static_cast<Log::Level>(found - level_names.begin());
}

}  // namespace gossipod::app::agent
