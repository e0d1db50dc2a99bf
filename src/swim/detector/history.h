// History: what the detector remembers about the process that uses a member's name.
//
//   flaps      It was declared dead after a timeout and came back. Its next suspicion lasts
//              longer, as in BGP route flap damping (RFC 2439).
//   exemption  Its host refused a connection but it answered, which indicates a firewall. It is
//              temporarily exempt from the connection-refused rule (counted as `pardons`).
//   echo       It was dead and forgotten, and is back at the same incarnation. A stale report
//              of that death may still be in flight.
//
// None of it applies to a restarted process. So the member is asked for its uptime, and the record
// is dropped if the process is younger. Flaps count only once it is known to be the same process.
//
// Bounded: the oldest record is evicted.
#pragma once

#include <gossipod/numbers.h>
#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace gossipod::swim {

class History {
 public:
  // A process that started after `running_at` is a different process.
  void add_flap(TimePoint now, const IdentityRef& who, TimePoint running_at);
  void add_exemption(TimePoint now, const IdentityRef& who, TimePoint running_at);
  void add_echo(TimePoint now, const IdentityRef& who, TimePoint running_at, Incarnation died);
  void on_death(std::string_view name);

  // Scales the timeout `usual` by the member's flap penalty.
  [[nodiscard]] Duration damped(TimePoint now, std::string_view name, Duration usual) const;
  [[nodiscard]] bool is_exempt(TimePoint now, std::string_view name) const;
  [[nodiscard]] bool is_echo(TimePoint now, std::string_view name, Incarnation claimed) const;

  // Pings to this member ask for its uptime.
  [[nodiscard]] bool has(std::string_view name) const { return find(name) != nullptr; }
  // Schedules an uptime query for a member that has a record and may have restarted.
  void ask_at(std::string_view name, TimePoint at);
  // Returns the next member to query. An unanswered query is repeated a few times after `retry`.
  // Queries are spaced out if there are many.
  [[nodiscard]] IdentityRef poll_query(TimePoint now, Duration retry);
  // `uptime` is nullopt for memberlist and for older releases.
  void on_answer(TimePoint now, std::string_view name, std::optional<Duration> uptime);
  [[nodiscard]] TimePoint next_deadline() const;

 private:
  struct Record {
    IdentityRef who;
    TimePoint running_at;
    bool same_process = false;
    double flaps = 0;  // at flapped_at
    TimePoint flapped_at{};
    TimePoint exempt_until = TimePoint::min();
    TimePoint echo_until = TimePoint::min();
    Incarnation died{};
    TimePoint ask_at = never;
    std::uint8_t queries_left = 0;

    [[nodiscard]] double flaps_at(TimePoint now) const;
  };
  [[nodiscard]] const Record* find(std::string_view name) const;
  [[nodiscard]] Record* find(std::string_view name);
  Record& find_or_add(const IdentityRef& who, TimePoint running_at);

  std::vector<Record> records_;
  TimePoint quiet_until_ = TimePoint::min();  // earliest time of the next query
};

}  // namespace gossipod::swim
