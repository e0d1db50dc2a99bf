#include "process.h"

#include <algorithm>

#include "bounds.h"

namespace gossipod::sim::contract {
namespace {

void sort_by_time(Records& records) {
  if (!std::ranges::is_sorted(records, {}, &Record::t)) {
    std::ranges::stable_sort(records, {}, &Record::t);
  }
}

// Interruptions may overlap. Their union does not depend on which end belongs to which beginning.
Spans between(const Records& records, Type begin, Type end) {
  std::vector<Span> spans;
  for (const Record* record : records) {
    if (record->type == begin) spans.push_back({record->t, forever});
  }
  std::size_t ended = 0;
  for (const Record* record : records) {
    if (record->type == end && ended < spans.size()) spans[ended++].end = record->t2;
  }
  return Spans{std::move(spans)};
}

// The periods in which a member that the events have shown as gone may still have been so.
Spans deaths_in(const Process& process, const Records& events) {
  std::vector<Span> spans;
  for (const Record* event : events) {
    const bool is_gone = !spans.empty() && spans.back().end == forever;
    if (event->status != Status::alive && !is_gone)
      spans.push_back({process.earliest(*event), forever});
    if (event->status == Status::alive && is_gone) spans.back().end = event->t;
  }
  return Spans{std::move(spans)};
}

Listing listing_from(const Process& process, const Records& changes) {
  std::vector<Span> alive, maybe_alive, recent, known, lost;
  bool is_alive = false;
  bool is_known = false;
  for (const Record* change : changes) {
    const Seconds earliest = process.earliest(*change);
    if (change->status == Status::alive) {
      if (is_alive) continue;
      alive.push_back({change->t, forever});
      maybe_alive.push_back({earliest, forever});
      recent.push_back({change->t, forever});
      if (!lost.empty()) lost.back().end = earliest;
      if (!is_known) known.push_back({change->t, forever});
      is_alive = is_known = true;
      continue;
    }
    if (is_alive) {
      alive.back().end = earliest;
      maybe_alive.back().end = change->t;
      lost.push_back({change->t, forever});
      recent.back().end = earliest + bounds::outage;
    }
    // Reaping a dead member does not undo that it was declared dead.
    if (is_known &&
        (change->status == Status::left || (is_alive && change->status == Status::gone))) {
      known.back().end = earliest;
      is_known = false;
    }
    is_alive = false;
  }
  return {Spans{alive}, Spans{maybe_alive}, Spans{recent} & Spans{known}, Spans{known},
          Spans{lost}};
}

}  // namespace

const Record* latest_at(const Records& records, Seconds time) {
  const auto after = std::ranges::upper_bound(records, time, {}, &Record::t);
  return after == records.begin() ? nullptr : *(after - 1);
}

const Records& records_of(const RecordsByName& all, Text name) {
  static const Records none;
  const auto found = all.find(name);
  return found == all.end() ? none : found->second;
}

Process::Process(const Record& record)
    : start{&record}, id{record.p}, name{record.name}, settings{record.details->settings} {}

void Process::add(const Record& record) {
  switch (record.type) {
    case Type::stop:
      stop = &record;
      return;
    case Type::pause:
    case Type::resume:
    case Type::stop_reading:
    case Type::resume_reading:
      return interruptions.push_back(&record);
    case Type::send:
      return sends.push_back(&record);
    case Type::join:
      return joins.push_back(&record);
    case Type::leave:
      return leaves.push_back(&record);
    case Type::write:
      return writes.push_back(&record);
    case Type::sync_state:
      return syncs.push_back(&record);
    case Type::deliver:
      return deliveries.push_back(&record);
    case Type::missed:
      return missed.push_back(&record);
    case Type::isolated:
    case Type::reconnected:
      return isolation.push_back(&record);
    case Type::member:
      return member_events[record.name].push_back(&record);
    case Type::state:
      return state_events[record.name].push_back(&record);
    case Type::lists:
      return lists[record.name].push_back(&record);
    case Type::holds:
      return holds[record.name].push_back(&record);
    case Type::start:
    case Type::fault:
    case Type::heal:
      return;
  }
}

void Process::finish(Seconds declared_lag) {
  lag = declared_lag;
  for (Records* records : {&sends, &joins, &leaves, &writes, &syncs, &deliveries, &missed,
                           &isolation, &interruptions}) {
    sort_by_time(*records);
  }
  for (RecordsByName* all : {&member_events, &state_events, &lists, &holds}) {
    for (auto& [member, records] : *all) sort_by_time(records);
  }
  running = {start->t2, stop != nullptr ? stop->t : forever};
  active = running - between(interruptions, Type::pause, Type::resume);
  reading = active - between(interruptions, Type::stop_reading, Type::resume_reading);
  for (const auto& [member, changes] : members()) {
    if (member == name) continue;
    Listing& added = listings[member] = listing_from(*this, changes);
    if (settings.polls && lag > 0) {  // real processes are polled only now and then
      added.alive = added.alive - deaths_in(*this, records_of(member_events, member));
    }
    in_company = in_company | added.alive;
  }
}

Seconds Process::earliest(const Record& record) const {
  if (record.queued != forever) return record.queued;
  const bool is_poll = record.type == Type::lists || record.type == Type::holds;
  if (is_poll && lag == 0) return record.t;
  return std::max(start->t, (is_poll ? active : reading).before_period(lag, record.t));
}

const Listing& Process::listing(Text member) const {
  static const Listing none;
  const auto found = listings.find(member);
  return found == listings.end() ? none : found->second;
}

}  // namespace gossipod::sim::contract
