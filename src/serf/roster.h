// Roster: the members as Serf sees them. SWIM says who is there; intents, ordered by a Lamport
// clock, say who meant to come or go. The failed and the left are listed until they are reaped.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "serf/context.h"
#include "serf/lamport_clock.h"
#include "serf/messages.h"
#include "serf/vivaldi.h"

namespace gossipod::serf {

class Roster {
 public:
  Roster(Context& context, Vivaldi& vivaldi, LamportTime remembered);

  // --- What SWIM says
  void on_join(const swim::Identity& who);
  void on_update(const swim::Identity& who);
  void on_gone(const swim::Identity& who, bool said_goodbye);

  // --- Intents. True: it is news
  bool take(const JoinIntent& intent);
  bool take(const LeaveIntent& intent);
  void announce_join();
  // Of ourselves, or forced. Done when it is told.
  void announce_leave(const std::string& name, bool prune, Done done);

  void write(State& state) const;
  void merge(const State& state);

  void reap();
  [[nodiscard]] TimePoint next_deadline() const;

  [[nodiscard]] const Member* find(std::string_view name) const;
  [[nodiscard]] const Member& self() const { return *find(context_.config.name); }
  [[nodiscard]] std::vector<Member> list() const;
  [[nodiscard]] std::size_t size() const { return rows_.size(); }
  void fill(Stats& stats) const;

 private:
  static constexpr Duration intents_kept = std::chrono::minutes{5};
  static constexpr std::size_t reminded_at_once = 16;
  static constexpr Duration flap_window = std::chrono::minutes{1};

  // Of one that still lives: what is to happen if it goes without contradicting.
  enum class Prune : std::uint8_t { no, here, everywhere };
  struct Row {
    Member member;
    LamportTime ltime = 0;  // of its latest intent
    TimePoint gone_at{};
    TimePoint reap_at = never;
    Prune prune = Prune::no;
  };
  struct EarlyIntent {
    LamportTime ltime = 0;
    bool leave = false;
    TimePoint at{};
  };

  [[nodiscard]] Row* row_of(std::string_view name);
  [[nodiscard]] bool witness(LamportTime ltime);
  bool keep_early(std::string_view name, LamportTime ltime, bool leave);
  void remind_the_leaving();
  void set_status(Row& row, Status status);
  void erase(Row& row, bool forced);
  void tell(Event::Kind kind, const Member& member, bool forced = false);

  Context& context_;
  Vivaldi& vivaldi_;
  LamportClock clock_;
  std::map<std::string, Row, std::less<>> rows_;
  std::set<std::pair<TimePoint, std::string>> gone_;       // by reap_at
  std::map<std::string, EarlyIntent, std::less<>> early_;  // of names that are not known yet
  TimePoint sweep_at_ = never;                             // of these
};

}  // namespace gossipod::serf
