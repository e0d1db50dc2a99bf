// Process: the records of one process, and what follows from them about when it ran and whom it
// listed. A time that the history leaves uncertain counts in the product's favour.
#pragma once

#include <map>

#include "history.h"
#include "spans.h"

namespace gossipod::sim::contract {

using RecordsByName = std::map<Text, Records>;

// The last of these sorted records with t <= `time`, or null.
[[nodiscard]] const Record* latest_at(const Records& records, Seconds time);
[[nodiscard]] const Records& records_of(const RecordsByName& all, Text name);

// How one process lists one member.
struct Listing {
  Spans alive{};        // certainly alive or suspect
  Spans maybe_alive{};  // possibly
  Spans recent{};       // alive, suspect, or declared dead within the last 30 s
  Spans known{};        // alive, suspect, or declared dead at any time
  Spans lost{};         // certainly declared dead, left or removed
};

struct Process {
  explicit Process(const Record& record);
  void add(const Record& record);
  void finish(Seconds declared_lag);  // after the last add()

  // When an event that was queued at `time` has been recorded at the latest; `forever` if the
  // process ends first.
  [[nodiscard]] Seconds due(Seconds time) const { return reading.after_period(lag, time); }
  // When the node had this event or poll at the earliest.
  [[nodiscard]] Seconds earliest(const Record& record) const;
  [[nodiscard]] const Listing& listing(Text member) const;
  [[nodiscard]] const RecordsByName& members() const {
    return settings.polls ? lists : member_events;
  }
  [[nodiscard]] const RecordsByName& maps() const { return settings.polls ? holds : state_events; }
  [[nodiscard]] Span lifetime() const { return {start->t, stop != nullptr ? stop->t2 : forever}; }

  const Record* start;
  const Record* stop = nullptr;
  Text id;
  Text name;
  Settings settings;
  Seconds lag = 0;
  bool is_restart = false;  // an earlier process had its name

  Records sends, joins, leaves, writes, syncs, deliveries, missed, isolation, interruptions;
  RecordsByName member_events, state_events, lists, holds;

  Spans running;
  Spans active;      // and not paused
  Spans reading;     // and its application reads events
  Spans in_company;  // it lists another member as alive
  std::map<Text, Listing> listings;
};

}  // namespace gossipod::sim::contract
