// Membership and state events are coalesced but never dropped, so they lead to what polls show.
#include <algorithm>

#include "bounds.h"
#include "checks.h"

namespace gossipod::sim::contract {
namespace {

// `summary` maps a record, or null, to the text that events and polls must agree on.
template <class Summary>
void compare_with_polls(const Model& model, const Process& process, Check check,
                        const RecordsByName& events, const RecordsByName& polls,
                        const Summary& summary, Report& report) {
  for (const auto& [name, changes] : polls) {
    for (std::size_t i = 0; i < changes.size(); ++i) {
      const Seconds next = i + 1 < changes.size() ? process.earliest(*changes[i + 1]) : forever;
      const Seconds due = process.due(changes[i]->t + bounds::at_once);
      if (due >= std::min(next, model.header().end)) continue;
      const std::string expected = summary(changes[i]);
      const std::string seen = summary(latest_at(records_of(events, name), due));
      const Obligation obligation{check, process.id, name, {changes[i]->t, due}};
      report.require(seen == expected, obligation, [&] {
        std::string text = "has read all events at " + text_of(due) + "; for ";
        text.append(obligation.member).append(" they show ").append(seen);
        return text.append(" instead of ").append(expected);
      });
    }
  }
}

void check_chain(const Process& process, Report& report) {
  const bool records_before = std::ranges::any_of(process.state_events, [](const auto& entry) {
    return std::ranges::any_of(
        entry.second, [](const Record* event) { return event->details->before.has_value(); });
  });
  if (!records_before) return;
  for (const auto& [name, events] : process.state_events) {
    const Record* previous = nullptr;
    for (const Record* event : events) {
      const std::optional<Stamp> after =
          previous != nullptr ? previous->details->stamp : std::nullopt;
      const Span period{previous != nullptr ? previous->t : process.start->t, event->t};
      report.require(event->details->before == after,
                     {Check::state_events, process.id, name, period}, [&] {
                       return "got an event whose `before` is " + text_of(event->details->before) +
                              ", but the previous `after` was " + text_of(after);
                     });
      previous = event;
    }
  }
}

}  // namespace

void check_events(const Model& model, Report& report) {
  const auto membership = [](const Record* record) -> std::string {
    return record != nullptr && record->status == Status::alive ? "a live member"
                                                                : "no live member";
  };
  const auto stamp = [](const Record* record) {
    return text_of(record != nullptr ? record->details->stamp : std::nullopt);
  };
  for (const Process& process : model.processes()) {
    if (!process.settings.multicast) continue;
    compare_with_polls(model, process, Check::events_never_dropped, process.member_events,
                       process.lists, membership, report);
    compare_with_polls(model, process, Check::state_events, process.state_events, process.holds,
                       stamp, report);
    check_chain(process, report);
  }
}

}  // namespace gossipod::sim::contract
