#include "app/agent/scripts/event_filter.h"

#include <algorithm>
#include <array>

#include "base/text.h"

namespace gossipod::app::agent {
namespace {

// In the order of serf::Event::Kind.
constexpr std::array<std::string_view, 7> event_names{
    "member-join", "member-leave", "member-failed", "member-update",
    "member-reap", "user",         "query"};

EventFilter parse_event_filter(std::string_view word) {
  if (word.starts_with("service:"))
    return {std::string{service_event}, lower_case(word.substr(service_event.size() + 1))};
  if (!word.starts_with("user:") && !word.starts_with("query:")) return {std::string{word}};
  const std::size_t colon = word.find(':');
  return {std::string{word.substr(0, colon)}, std::string{word.substr(colon + 1)}};
}

}  // namespace

bool EventFilter::valid() const {
  return event == "*" || event == service_event ||
         std::count(event_names.begin(), event_names.end(), event) > 0;
}

bool EventFilter::matches(const serf::Event& candidate) const {
  const auto kind = static_cast<std::size_t>(candidate.kind);
  if (kind >= event_names.size()) return false;  // Serf has no such event
  return event == "*" ||
         (event == event_names.at(kind) && (name.empty() || name == candidate.name));
}

bool EventFilter::matches_service(std::string_view service) const {
  return event == service_event && (name.empty() || name == service);
}

std::vector<EventFilter> parse_event_filters(std::string_view list) {
  if (list.empty()) return {EventFilter{}};
  std::vector<EventFilter> filters;
  for (;;) {
    const std::size_t comma = list.find(',');
    filters.push_back(parse_event_filter(list.substr(0, comma)));
    if (comma == std::string_view::npos) return filters;
    list.remove_prefix(comma + 1);
  }
}

}  // namespace gossipod::app::agent
