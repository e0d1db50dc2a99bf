// History: what the detector remembers about the process behind a member's name.
//
//   flaps   It was declared dead after silence and came back. Its next suspicion lasts longer, as
//           routers damp flapping routes (RFC 2439).
//   pardon  Its host refused a connection, yet it answered: a firewall. Refusals alone do not
//           count against it for a while.
//   echo    It was dead and forgotten, and is back at the same incarnation. An old report of that
//           death may still be on its way.
//
// None of it applies to a restarted process. So the member is asked for its uptime, and the record
// is dropped if the process is younger. Flaps count only once it is known to be the same process.
//
// Bounded: the oldest record makes room.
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
  // `running_at`: a process that started after this time is another one.
  void add_flap(TimePoint now, const IdentityRef& who, TimePoint running_at);
  void add_pardon(TimePoint now, const IdentityRef& who, TimePoint running_at);
  void add_echo(TimePoint now, const IdentityRef& who, TimePoint running_at, Incarnation died);
  void on_death(std::string_view name);

  // How long the member is waited for, where others are for `usual`.
  [[nodiscard]] Duration damped(TimePoint now, std::string_view name, Duration usual) const;
  [[nodiscard]] bool is_pardoned(TimePoint now, std::string_view name) const;
  [[nodiscard]] bool is_echo(TimePoint now, std::string_view name, Incarnation claimed) const;

  // Pings to this member ask for its uptime.
  [[nodiscard]] bool has(std::string_view name) const { return find(name) != nullptr; }
  // It may have restarted. If there is a record, it gets such a ping at that time.
  void ask_at(std::string_view name, TimePoint at);
  // Whom to ping now. Without an answer it is due again after `retry`, a few times.
  // Questions are spaced out if there are many.
  [[nodiscard]] IdentityRef poll_question(TimePoint now, Duration retry);
  // No uptime: it is memberlist's, or of an older release.
  void on_answer(TimePoint now, std::string_view name, std::optional<Duration> uptime);
  [[nodiscard]] TimePoint next_deadline() const;

 private:
  struct Record {
    IdentityRef who;
    TimePoint running_at;
    bool same_process = false;
    double flaps = 0;  // at flapped_at
    TimePoint flapped_at{};
    TimePoint pardoned_until = TimePoint::min();
    TimePoint echo_until = TimePoint::min();
    Incarnation died{};
    TimePoint ask_at = never;
    std::uint8_t questions_left = 0;

    [[nodiscard]] double flaps_at(TimePoint now) const;
  };
  [[nodiscard]] const Record* find(std::string_view name) const;
  [[nodiscard]] Record* find(std::string_view name);
  Record& find_or_add(const IdentityRef& who, TimePoint running_at);

  std::vector<Record> records_;
  TimePoint quiet_until_ = TimePoint::min();  // no question before
};

}  // namespace gossipod::swim
