// History: what the detector remembers about the process that uses a member's name.
//
//   flaps       It was declared dead after a timeout and came back. Its next suspicion lasts
//               longer (Config::flap_damping).
//   round trip  It answered a probe after the probe had failed. Every timeout allows for that
//               until it answers promptly again.
//
// Neither applies to a restarted process. So the member is asked for its uptime, and the record is
// dropped if the process is younger. Flaps count only once it is known to be the same process.
//
// Bounded: the oldest record is evicted.
#pragma once

#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace gossipod::swim {

class History {
 public:
  // A process that started after `running_at` is a different process.
  void add_flap(TimePoint now, const IdentityRef& who, TimePoint running_at);
  // `round_trip` is 0 if the member has answered promptly. `is_direct`: the ack was its own
  // datagram.
  void set_round_trip(TimePoint now, const IdentityRef& who, Duration round_trip, bool is_direct);
  void on_overdue_ack(std::string_view name);  // ends the patience with this member
  void on_death(std::string_view name);
  void forget(std::string_view name);

  // Scales the timeout `usual` by the member's flap penalty.
  [[nodiscard]] Duration damped(TimePoint now, std::string_view name, Duration usual) const;
  [[nodiscard]] Duration round_trip(std::string_view name) const;  // 0 unless the member is slow
  // The same, but 0 until a ping that was sent after the first late ack is also answered late.
  [[nodiscard]] Duration lasting_round_trip(std::string_view name) const;
  // How long to wait for a direct ack before checking the member; 0 unless it is expected to
  // be late. It probably waits in the queue of a slow link, which checks would keep full.
  [[nodiscard]] Duration patience(std::string_view name) const;

  // Pings to this member ask for its uptime.
  [[nodiscard]] bool has(std::string_view name) const { return find(name) != nullptr; }
  // Schedules an uptime query for a member that has a record and may have restarted.
  void ask_at(std::string_view name, TimePoint at);
  // The member is back from a death. If that was within the suspicion `timeout`, its refutation may
  // only have been late, so it counts as slow until it answers a query.
  void on_return(TimePoint now, std::string_view name, Duration timeout);
  // Returns the next member to query. An unanswered query is repeated a few times after `retry`.
  // Queries are spaced out if there are many.
  [[nodiscard]] IdentityRef poll_query(TimePoint now, Duration retry);
  // `uptime` is nullopt for memberlist.
  void on_answer(TimePoint now, std::string_view name, std::optional<Duration> uptime);
  [[nodiscard]] TimePoint next_deadline() const;

 private:
  struct Record {
    IdentityRef who;
    TimePoint running_at;
    std::optional<bool> same_process{};  // unknown until the member answers
    double flaps = 0;                    // at flapped_at
    TimePoint flapped_at{};
    Duration round_trip{};
    bool is_direct = false;  // that round trip
    bool is_lasting = false;
    TimePoint slow_since{};
    TimePoint ask_at = never;
    std::uint8_t queries_left = 0;

    [[nodiscard]] double flaps_at(TimePoint now) const;
  };
  [[nodiscard]] const Record* find(std::string_view name) const;
  [[nodiscard]] Record* find(std::string_view name);
  Record& find_or_add(const IdentityRef& who, TimePoint running_at);

  std::vector<Record> records_;
  // Two late direct acks in a row suggest that the queue is on this node's own link.
  std::array<Duration, 2> last_delays_{};
  TimePoint quiet_until_ = TimePoint::min();  // earliest time of the next query
};

}  // namespace gossipod::swim
