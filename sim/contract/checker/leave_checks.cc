// The result and the duration of `leave`: guarantee 4 of docs/delivery.md, and its two situations.
// delivery_checks.cc checks that the messages have arrived.
#include <algorithm>

#include "bounds.h"
#include "checks.h"

namespace gossipod::sim::contract {
namespace {

class Leave {
 public:
  Leave(const Model& model, const Process& self, const Record& call, Report& report)
      : model_{model}, self_{self}, call_{call}, report_{report} {
    for (const auto& [name, listing] : self.listings) {
      if (listing.maybe_alive.touches(call.t, call.t2)) listed_.push_back(name);
      still_lists_ = still_lists_ || listing.alive.covers(call.t2 - self.lag, call.t2);
      knows_others_ = knows_others_ || listing.known.covers(call.t, call.t2);
    }
  }

  void check() {
    const bool has_result =
        call_.result != "unknown" && call_.result != "stopped" && call_.result != "cancelled";
    const bool gives_up = listed_.empty() && knows_others_ && is_isolated();
    const bool cut_off = knows_others_ && is_cut_off() && (still_lists_ || !last_contact_ended());
    if (has_result && (gives_up || cut_off)) {
      require(Check::sender_leaves_cut_off,
              call_.result == "timed_out" && (!gives_up || returns_by(call_.t + bounds::at_once)),
              gives_up ? "although it is isolated and all members are dead" : "while cut off");
    }
    if (!cut_off && !has_only_dead_members()) check_success(has_result);
    if (call_.ok() && still_lists_) {
      require(Check::leave_is_heard,
              std::ranges::any_of(listed_, [&](Text name) { return may_have_heard(name); }),
              "but no member that it lists has heard it");
    }
    if (has_result && !call_.ok()) check_failure();
  }

 private:
  void require(Check check, bool met, const char* problem) {
    report_.require(met, {check, self_.id, {}, {call_.t, call_.t2}}, [&] {
      return "called `leave` at " + text_of(call_.t) + ": " + std::string{call_.result} +
             " after " + text_of(call_.t2 - call_.t) + ", " + problem;
    });
  }

  [[nodiscard]] bool returns_by(Seconds time) const {
    return call_.t2 <= self_.active.after_period(self_.lag, time);
  }

  // The node cannot always tell whether they have crashed or it is cut off.
  [[nodiscard]] bool has_only_dead_members() const { return knows_others_ && !still_lists_; }

  [[nodiscard]] bool is_isolated() const {
    const Record* last = latest_at(self_.isolation, call_.t);
    return last != nullptr && last->type == Type::isolated &&
           last == latest_at(self_.isolation, call_.t + self_.lag);
  }

  [[nodiscard]] bool runs_during_call(const Process& other) const {
    return &other != &self_ && other.lifetime().begin <= call_.t2 &&
           other.lifetime().end >= call_.t;
  }

  [[nodiscard]] bool is_severed(const Process& other) const {
    return model_.path(self_, other).severed.covers(call_.t, call_.t2);
  }

  [[nodiscard]] bool is_cut_off() const {
    bool any = false;
    for (const Process& other : model_.processes()) {
      if (!runs_during_call(other)) continue;
      if (!is_severed(other)) return false;
      any = true;
    }
    return any;
  }

  // True if the last member that it reached has left or crashed.
  [[nodiscard]] bool last_contact_ended() const {
    Seconds last = -forever;
    bool ended = false;
    for (const Process& other : model_.processes()) {
      if (&other == &self_) continue;
      const Spans by_tcp = model_.path(self_, other).tcp & self_.active & other.active;
      for (const Span& span : model_.connection(self_, other).any | by_tcp) {
        if (span.end > call_.t || span.end <= last) continue;
        last = span.end;
        ended = other.stop != nullptr && other.stop->t <= last;
      }
    }
    return ended;
  }

  void check_success(bool has_result) {
    const Seconds limit =
        call_.t + bounds::leave + (self_.settings.serf ? self_.settings.leave_delay : 0);
    const bool had_less_time = !has_result || call_.t + call_.timeout <= limit;
    if (!call_.ok() && had_less_time && call_.t2 <= limit + self_.lag) return;
    // The process may stop at the instant at which the call returns.
    const Seconds until = std::max(call_.t, std::min(call_.t2, limit) - bounds::rounding);
    const bool connected = std::ranges::all_of(listed_, [&](Text name) {
      return std::ranges::any_of(model_.named(name), [&](const Process* other) {
        return model_.connection(self_, *other).lossless.covers(call_.t, until);
      });
    });
    if (!connected || !self_.active.covers(call_.t, until)) return;
    require(Check::sender_leaves, call_.ok() && returns_by(limit),
            "although it is connected with all members that it lists");
  }

  [[nodiscard]] bool may_have_heard(Text name) const {
    return std::ranges::any_of(model_.named(name), [&](const Process* other) {
      if (!runs_during_call(*other)) return false;
      const Seconds due = other->settings.polls ? other->active.after_period(other->lag, call_.t2)
                                                : other->due(call_.t2);
      const Records& changes = records_of(other->members(), self_.name);
      const auto is_leave = [&](const Record* change) {
        return change->status == Status::left && change->t >= self_.leaves.front()->t &&
               change->t <= due;
      };
      if (std::ranges::any_of(changes, is_leave)) return true;
      // The history cannot show that these have heard it.
      const Record* last = latest_at(changes, call_.t2);
      const bool is_unobservable = last == nullptr || last->status != Status::alive ||
                                   (other->lag > 0 && due > model_.header().end);
      return is_unobservable && !is_severed(*other);
    });
  }

  [[nodiscard]] bool has_long_outage() const {
    const Seconds since = call_.t2 - bounds::leave_without_progress;
    return std::ranges::any_of(listed_, [&](Text name) {
      return std::ranges::none_of(model_.named(name), [&](const Process* other) {
        return model_.connection(self_, *other).lossless.after_period(bounds::delivery, since) <=
               call_.t2;
      });
    });
  }

  void check_failure() {
    const Seconds timeout = call_.t + call_.timeout;
    const Seconds took = call_.t2 - call_.t + bounds::rounding;
    const bool waited = took >= std::min(call_.timeout, bounds::leave_without_progress) ||
                        (took >= bounds::leave && has_long_outage()) || has_only_dead_members();
    require(Check::leave_waits_for_timeout,
            call_.result == "timed_out" && !call_.details->reason.empty() && waited &&
                returns_by(timeout + bounds::at_once),
            "instead of `timed_out` with a reason at its timeout");
  }

  const Model& model_;
  const Process& self_;
  const Record& call_;
  Report& report_;
  std::vector<Text> listed_;   // possibly, at some time during the call
  bool still_lists_ = false;   // certainly, at its end
  bool knows_others_ = false;  // alive or dead
};

}  // namespace

void check_leaves(const Model& model, Report& report) {
  for (const Process& process : model.processes()) {
    if (!process.settings.multicast) continue;
    for (const Record* call : process.leaves) {
      Leave{model, process, *call, report}.check();
      if (call->ok()) break;  // a repeated call has nothing left to do
    }
  }
}

}  // namespace gossipod::sim::contract
