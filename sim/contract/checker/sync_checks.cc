// Guarantee 7 of docs/state.md: the result of `sync_state`.
#include <algorithm>

#include "checks.h"
#include "links.h"

namespace gossipod::sim::contract {
namespace {

// The process that has run under this name throughout the call, if any.
const Process* process_during(const Model& model, Text name, const Record& call) {
  for (const Process* process : model.named(name)) {
    if (process->running.covers(call.t, call.t2)) return process;
  }
  return nullptr;
}

// A restart on its way: an earlier process had no state, and the reader has not seen a map since.
bool turned_state_on(const Model& model, const Process& owner, const Process& reader,
                     const Record& call) {
  const auto all = model.named(owner.name);
  const bool was_off = std::any_of(all.begin(), std::ranges::find(all, &owner),
                                   [](const Process* earlier) { return !earlier->settings.state; });
  const Record* held = latest_at(records_of(reader.maps(), owner.name), call.t);
  return was_off && (held == nullptr || !held->details->stamp);
}

bool is_as_new_as_a_copy(const Model& model, const Process& reader, Text name, Stamp stamp,
                         const Record& call) {
  return std::ranges::any_of(model.processes(), [&](const Process& other) {
    if (&other == &reader || !other.settings.state) return false;
    if (other.lifetime().begin > call.t2 || other.lifetime().end < call.t) return false;
    const Record* copy = latest_at(records_of(other.maps(), name), call.t);
    return copy == nullptr || !copy->details->stamp || !(stamp < *copy->details->stamp);
  });
}

void check_view(const Model& model, const Process& reader, const Record& call, Report& report) {
  for (const auto& [name, listing] : reader.listings) {
    const Process* owner = process_during(model, name, call);
    if (owner == nullptr || !Links::takes_part(*owner) ||
        !listing.alive.covers(call.t, call.t2 + reader.lag) ||
        turned_state_on(model, *owner, reader, call)) {
      continue;
    }
    const auto map = call.details->maps.find(name);
    const bool holds = map != call.details->maps.end();
    report.require(holds && is_as_new_as_a_copy(model, reader, name, map->second, call),
                   {Check::sync_state_is_complete, reader.id, name, {call.t, call.t2}}, [&] {
                     return "completed `sync_state` at " + text_of(call.t2) + " with " +
                            (holds ? "an outdated map of " : "no map of ") + std::string{owner->id};
                   });
  }
}

void check_success(const Model& model, const Links& links, const Process& reader,
                   const Record& call, Report& report) {
  const Seconds deadline = links.deadline(reader, Spans{-forever, forever}, 1, call.t);
  const Seconds until = std::min(call.t2, deadline);
  const bool was_refused = call.result == "connection_failed" || call.result == "busy";
  if ((!call.ok() && !was_refused && call.t2 <= deadline + reader.lag) ||
      links.lossy().touches(call.t, until) || !reader.active.covers(call.t, until + reader.lag)) {
    return;
  }
  for (const auto& [name, listing] : reader.listings) {
    if (!listing.maybe_alive.touches(call.t, until)) continue;
    const Process* other = process_during(model, name, call);
    if (other == nullptr) return;
    const Spans& needed = other->settings.state ? links.between(reader, *other)
                                                : model.connection(reader, *other).direct;
    if (!needed.covers(call.t, until)) return;
  }
  report.require(call.ok() && call.t2 <= deadline + reader.lag,
                 {Check::sync_state_succeeds, reader.id, {}, {call.t, call.t2}}, [&] {
                   return "called `sync_state` at " + text_of(call.t) + ": " +
                          std::string{call.result} + " after " + text_of(call.t2 - call.t);
                 });
}

}  // namespace

void check_syncs(const Model& model, Report& report) {
  const Links links{model};
  for (const Process& reader : model.processes()) {
    if (!Links::takes_part(reader)) continue;
    for (const Record* call : reader.syncs) {
      if (call->ok() && !links.may_lack_memory(reader)) check_view(model, reader, *call, report);
      check_success(model, links, reader, *call, report);
    }
  }
}

}  // namespace gossipod::sim::contract
