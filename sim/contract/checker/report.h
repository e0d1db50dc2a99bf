// Report: for each check, how many obligations it verified, and its first violation.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string>

#include "history.h"
#include "spans.h"

namespace gossipod::sim::contract {

// ../README.md has the sentence of each.
enum class Check : std::uint8_t {
  exactly_once,
  never_twice,
  only_sent_messages,
  no_silent_loss,
  no_silent_loss_after_sender_ends,
  nothing_old,
  leave_delivers,
  leave_is_heard,
  leave_waits_for_timeout,
  backpressure,
  query_deadline,
  member_joins,
  short_outage,
  member_restarts,
  restart_causes_no_missed,
  sender_leaves,
  sender_leaves_cut_off,
  sender_crashes,
  slow_reader_gets_missed,
  events_never_dropped,
  stamp_identifies_content,  // the first check of docs/state.md
  whole_map,
  stamp_never_decreases,
  maps_only_of_live_members,
  linked_reader_has_write,
  chained_reader_has_write,
  sync_state_is_complete,
  sync_state_succeeds,
  state_events,
  state_under_loss,
  state_with_small_mtu,
  partition_heals,
  owner_restarts,
  generation_goes_back,
  owner_restarts_without_state,
  tcp_is_blocked,
};
inline constexpr auto check_names = std::to_array<Text>({"exactly_once",
                                                         "never_twice",
                                                         "only_sent_messages",
                                                         "no_silent_loss",
                                                         "no_silent_loss_after_sender_ends",
                                                         "nothing_old",
                                                         "leave_delivers",
                                                         "leave_is_heard",
                                                         "leave_waits_for_timeout",
                                                         "backpressure",
                                                         "query_deadline",
                                                         "member_joins",
                                                         "short_outage",
                                                         "member_restarts",
                                                         "restart_causes_no_missed",
                                                         "sender_leaves",
                                                         "sender_leaves_cut_off",
                                                         "sender_crashes",
                                                         "slow_reader_gets_missed",
                                                         "events_never_dropped",
                                                         "stamp_identifies_content",
                                                         "whole_map",
                                                         "stamp_never_decreases",
                                                         "maps_only_of_live_members",
                                                         "linked_reader_has_write",
                                                         "chained_reader_has_write",
                                                         "sync_state_is_complete",
                                                         "sync_state_succeeds",
                                                         "state_events",
                                                         "state_under_loss",
                                                         "state_with_small_mtu",
                                                         "partition_heals",
                                                         "owner_restarts",
                                                         "generation_goes_back",
                                                         "owner_restarts_without_state",
                                                         "tcp_is_blocked"});
static_assert(check_names.size() == static_cast<std::size_t>(Check::tcp_is_blocked) + 1);
[[nodiscard]] constexpr Text name_of(Check check) {
  return check_names[static_cast<std::size_t>(check)];
}

// Identifies an obligation, also in a part of its history.
struct Obligation {
  Check check{};
  Text process{};  // whose records must show something
  Text member{};   // the other party, such as the sender or the owner
  Span period{};   // from the cause to the deadline
  std::uint64_t message = 0;
  friend bool operator==(const Obligation&, const Obligation&) = default;
};

struct Violation {
  Obligation obligation;
  std::string text;
};

struct Tally {
  std::uint64_t verified = 0;
  std::uint64_t violated = 0;
  std::uint64_t pending = 0;  // not yet met, and due after the end of the history
  std::optional<Violation> first{};
};

class Report {
 public:
  Report() = default;
  // Only a violation of `wanted` becomes a Tally::first.
  explicit Report(const Obligation& wanted) : wanted_{wanted} {}

  // `explain` returns the text of the violation, and is rarely called.
  template <class Explain>
  void require(bool met, const Obligation& obligation, const Explain& explain) {
    Tally& tally = at(obligation.check);
    ++(met ? tally.verified : tally.violated);
    if (met || (wanted_ && obligation != *wanted_)) return;
    if (tally.first && tally.first->obligation.period.end <= obligation.period.end) return;
    tally.first = {obligation, std::string{obligation.process} + " " + explain()};
  }
  // The same for something that may still happen until the end of the obligation's period.
  template <class Explain>
  void await(bool met, const Obligation& obligation, Seconds end, const Explain& explain) {
    if (met || obligation.period.end <= end) return require(met, obligation, explain);
    ++at(obligation.check).pending;
    last_deadline_ = std::max(last_deadline_, obligation.period.end);
  }
  void add_counts(const Report& other);

  [[nodiscard]] const Tally& operator[](Check check) const {
    return tallies_[static_cast<std::size_t>(check)];
  }
  [[nodiscard]] Tally total() const;
  [[nodiscard]] std::vector<Violation> violations() const;                // the first of each check
  [[nodiscard]] Seconds last_deadline() const { return last_deadline_; }  // of those pending
  [[nodiscard]] std::string table() const;

 private:
  Tally& at(Check check) { return tallies_[static_cast<std::size_t>(check)]; }

  std::array<Tally, check_names.size()> tallies_{};
  std::optional<Obligation> wanted_;
  Seconds last_deadline_ = -forever;
};

[[nodiscard]] std::string text_of(Seconds time);
[[nodiscard]] std::string text_of(const std::optional<Stamp>& stamp);

}  // namespace gossipod::sim::contract
