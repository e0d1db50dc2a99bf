// Roster: Serf's member list. SWIM reports liveness. Intents, ordered by a Lamport clock, report
// deliberate joins and leaves. Failed and left members stay listed until they are reaped.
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

  // --- SWIM events
  void on_join(const swim::Identity& who);
  void on_update(const swim::Identity& who);
  void on_gone(const swim::Identity& who, bool left_gracefully);

  // --- Members of the snapshot. One that had failed is listed again, without an event. The others
  // are reported when they join, when their leave becomes known, or by report_expected().
  void expect(Member member);
  void report_expected();

  // --- Intents. take() returns true if the intent is new.
  bool take(const JoinIntent& intent);
  bool take(const LeaveIntent& intent);
  void announce_join();
  // Announces this node's leave or a force-leave. Calls `done` once it has been gossiped.
  void announce_leave(const std::string& name, bool prune, Done done);
  // For members that were out of reach at first. They may have declared this node dead since, and
  // then only the intent turns that into a leave.
  void repeat_own_leave();

  void write(State& state) const;
  void merge(const State& state);

  void reap();
  [[nodiscard]] TimePoint next_deadline() const;

  [[nodiscard]] const Member* find(std::string_view name) const;
  [[nodiscard]] const Member& self() const { return *find(context_.config.name); }
  [[nodiscard]] std::vector<Member> list() const;
  // Omits members that had failed, and were then forced to leave.
  [[nodiscard]] std::set<std::string> left_since(TimePoint time) const;
  template <class Visit>
  void for_each(Visit visit) const {
    for (const auto& [name, row] : rows_) visit(row.member);
  }
  [[nodiscard]] std::size_t size() const { return rows_.size(); }
  void fill(Stats& stats) const;

 private:
  static constexpr Duration intent_lifetime = std::chrono::minutes{5};
  static constexpr std::size_t resends_max = 16;
  static constexpr Duration recent_join_window = std::chrono::minutes{1};
  static constexpr Duration verification_delay_min = std::chrono::seconds{1};
  static constexpr Duration verification_delay_per_member = std::chrono::milliseconds{50};
  static constexpr int verifications_max = 10;  // the refutation needs a datagram to arrive
  static constexpr Duration flap_window = std::chrono::minutes{1};

  // A pending prune of a live member. It applies if the member goes down without refuting it.
  enum class Prune : std::uint8_t { no, here, everywhere };
  struct Row {
    Member member;
    LamportTime ltime = 0;       // of its latest intent
    LamportTime left_ltime = 0;  // the same, without the join intents since it has left
    TimePoint joined_at{};
    TimePoint gone_at{};
    TimePoint reap_at = never;
    Prune prune = Prune::no;
    bool had_failed = false;  // before its current status
  };
  struct EarlyIntent {
    LamportTime ltime = 0;
    bool leave = false;
    TimePoint at{};
  };

  [[nodiscard]] Row* row_of(std::string_view name);
  [[nodiscard]] bool witness(LamportTime ltime);
  bool keep_early(std::string_view name, LamportTime ltime, bool leave);
  bool take_early(const LeaveIntent& intent);
  Row& add_absent(Member member, Status status);
  void report_gone(const Member& member);
  void report_leave(Member member);
  void resend_leave_intents();
  void doubt_leave(const Row& row);
  void verify_leaves();
  void schedule_verification();
  void set_status(Row& row, Status status);
  void erase(Row& row, bool forced);
  void emit(Event::Kind kind, const Member& member, bool forced = false);

  Context& context_;
  Vivaldi& vivaldi_;
  LamportClock clock_;
  std::map<std::string, Row, std::less<>> rows_;
  std::set<std::pair<TimePoint, std::string>> gone_;       // by reap_at
  std::map<std::string, EarlyIntent, std::less<>> early_;  // for members not known yet
  std::map<std::string, Member> expected_;                 // by the snapshot, and without a row
  std::map<std::string, int> unverified_;                  // push-pulls left per doubted leave
  TimePoint sweep_at_ = never;                             // next expiry check of early_
};

}  // namespace gossipod::serf
