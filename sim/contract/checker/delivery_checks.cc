// Guarantees 1, 2 and 4 of docs/delivery.md: which messages a process must deliver or report, and
// by when.
#include <algorithm>

#include "bounds.h"
#include "checks.h"

namespace gossipod::sim::contract {
namespace {

// A message that was not delivered in time, so that a `missed` event must count it.
struct Lack {
  Obligation obligation;
  const Message* message;
};

// Why the contract covers a process for one message.
struct Standing {
  bool is_recipient = false;  // otherwise only guarantee 2 applies
  bool is_new = false;        // the sender did not list it as alive or dead at the call
  Seconds since = 0;          // the end of the call, or the join of a new recipient
};

std::string label(const Message& message) {
  return "message " + std::to_string(message.call->id) + " of " + std::string{message.sender->id};
}

std::uint64_t stored_size(const Record& call) {
  return call.bytes + bounds::stored_bytes +
         (call.kind == Kind::broadcast ? 0 : bounds::message_bytes);
}

bool is_from(const Record& missed, const Process& sender) {
  return missed.name == sender.settings.addr || missed.name == sender.name;
}

// Assigns each lacking message to an event that may count it, the most urgent message first.
void match(const Model& model, const Process& receiver, std::vector<Lack> lacks, Report& report) {
  std::ranges::stable_sort(lacks, {}, [](const Lack& lack) { return lack.obligation.period.end; });
  std::vector<std::pair<const Record*, std::uint64_t>> unused;
  for (const Record* missed : receiver.missed) {
    if (missed->count > 0) unused.emplace_back(missed, missed->count);
  }
  for (const Lack& lack : lacks) {
    const Span period = lack.obligation.period;
    auto found = std::ranges::find_if(unused, [&](const auto& entry) {
      const Record& missed = *entry.first;
      return missed.t >= period.begin && missed.t <= period.end &&
             is_from(missed, *lack.message->sender);
    });
    if (found == unused.end()) {
      found = std::ranges::find_if(unused, [&](const auto& entry) {
        return entry.first->name.empty() && entry.first->t <= period.end;
      });
    }
    report.await(found != unused.end(), lack.obligation, model.header().end, [&] {
      return "lacks " + label(*lack.message) + " at " + text_of(period.end) +
             ", and no `missed` counts it";
    });
    if (found != unused.end() && --found->second == 0) unused.erase(found);
  }
}

class Receiver {
 public:
  Receiver(const Model& model, const Process& self, Report& report)
      : model_{model}, self_{self}, report_{report} {
    for (const Record* join : self.joins) {
      if (join->details->replay || self.in_company.covers(join->t, join->t)) continue;
      const Seconds latest =
          self.active.after_period(self.lag, join->t) + bounds::skip_after_join_call;
      // After a failure, a retry may succeed.
      skips_until_ = std::max(skips_until_, join->ok() ? std::min(join->t2, latest) : latest);
    }
    if (could_fill_queue()) {
      for (const Record* missed : self.missed) {
        if (missed->name.empty()) overflows_.push_back(missed);
      }
    }
  }

  void check() {
    for (const Process& sender : model_.processes()) {
      if (sender.settings.multicast && overlap(sender, self_)) check_sender(sender);
    }
    match(model_, self_, std::move(lacks_), report_);
    match(model_, self_, std::move(lacks_at_leave_), report_);
  }

 private:
  void check_sender(const Process& sender) {
    if (sender.sends.empty()) return;
    connection_ = &model_.connection(sender, self_);
    reunited_ = connection_->any & connection_->mutual;
    backlog_full_ = backlog_full(sender);
    backlog_times_.clear();
    Seconds recipient_until = forever;  // of every message since this process started
    for (const Record* call : sender.sends) {
      if (!self_.running.covers(call->t, call->t)) continue;
      const std::optional<Standing> standing = standing_for(sender, *call);
      if (!standing || !standing->is_recipient)
        recipient_until = std::min(recipient_until, call->t);
      if (!standing || !call->ok() || !is_addressed(*call)) continue;
      const Message& message = model_.message(call->id);
      check_at_leave(message, *standing);
      if (standing->is_recipient &&
          (check_in_time(message, *standing) || check_passed_on(message))) {
        continue;
      }
      check_reported(message, *standing);
    }
    if (self_.is_restart) check_no_missed(sender, recipient_until);
  }

  // --- Who is covered

  [[nodiscard]] bool is_addressed(const Record& call) const {
    if (self_.settings.serf != (call.kind != Kind::broadcast)) return false;
    if (call.kind == Kind::event && call.t <= skips_until_) return false;  // exception 10
    return !call.details || !call.details->to ||
           std::ranges::count(*call.details->to, self_.name) > 0;
  }

  [[nodiscard]] std::optional<Standing> standing_for(const Process& sender,
                                                     const Record& call) const {
    if (&sender == &self_) {
      if (call.kind == Kind::broadcast) return std::nullopt;
      return Standing{true, false, call.t2};
    }
    const Listing& listing = sender.listing(self_.name);
    if (listing.recent.covers(call.t, call.t2)) return Standing{true, false, call.t2};
    const Span* next = listing.alive.next(call.t2);
    if (next != nullptr && next->begin <= call.t + bounds::late_join) {
      if (!backlog_full_.touches(call.t, next->begin)) {
        return Standing{true, true, std::max(call.t2, next->begin)};
      }
    }
    if (listing.known.covers(call.t, call.t2)) return Standing{false, false, call.t2};
    if (self_.in_company.touches(-forever, call.t)) return Standing{false, true, call.t2};
    return std::nullopt;
  }

  // Nothing if the process ends or calls `leave` first, or if the query has expired by then
  // (exception 10).
  [[nodiscard]] std::optional<Obligation> obligation(Check check, const Message& message,
                                                     Seconds deadline) const {
    const Record& call = *message.call;
    const Seconds due = self_.due(deadline);
    const Seconds leaves = self_.leaves.empty() ? forever : self_.leaves.front()->t;
    if (due >= leaves || (call.kind == Kind::query && due >= call.t + call.timeout)) {
      return std::nullopt;
    }
    return Obligation{check, self_.id, message.sender->name, {call.t, due}, call.id};
  }

  // --- Exception 8

  [[nodiscard]] bool could_fill_queue() const {
    std::uint64_t bytes = 0;
    for (const Process& sender : model_.processes()) {
      if (self_.missed.empty() || !overlap(sender, self_)) continue;
      for (const Record* call : sender.sends) bytes += call->bytes + bounds::event_bytes;
    }
    return bytes > self_.settings.queue_bytes;
  }

  [[nodiscard]] bool queue_was_full(const Span& period) const {
    const auto next = std::ranges::lower_bound(overflows_, period.begin, {}, &Record::t);
    return next != overflows_.end() && self_.earliest(**next) <= period.end;
  }

  // A message counts from its call until it is delivered, or until the next `missed`.
  [[nodiscard]] Spans backlog_full(const Process& sender) const {
    std::uint64_t total = 0;
    for (const Record* call : sender.sends) total += stored_size(*call);
    if (total <= bounds::backlog_bytes) return {};
    Records reports;
    for (const Record* missed : self_.missed) {
      if (is_from(*missed, sender)) reports.push_back(missed);
    }
    std::vector<std::pair<Seconds, std::int64_t>> steps;
    for (const Record* call : sender.sends) {
      if (!call->ok() && call->result != "unknown") continue;
      Seconds until = model_.message(call->id).delivered_at(self_);
      if (until == forever) {
        if (call->t2 < self_.start->t) continue;
        const auto next = std::ranges::lower_bound(reports, call->t2, {}, &Record::t);
        if (next != reports.end()) until = (*next)->t;
      }
      steps.emplace_back(call->t, static_cast<std::int64_t>(stored_size(*call)));
      steps.emplace_back(until, -static_cast<std::int64_t>(stored_size(*call)));
    }
    std::ranges::sort(steps);
    std::vector<Span> full;
    std::int64_t bytes = 0;
    for (std::size_t i = 0; i + 1 < steps.size(); ++i) {
      bytes += steps[i].second;
      if (std::cmp_greater(bytes, bounds::backlog_bytes)) {
        full.push_back({steps[i].first, steps[i + 1].first});
      }
    }
    return Spans{std::move(full)};
  }

  // What a running member still lacks in `period`, in bytes on the wire.
  [[nodiscard]] double backlog(const Process& sender, const Process& member,
                               const Span& period) const {
    if (!model_.connection(sender, member).any.touches(period.begin, period.end)) return 0;
    std::uint64_t bytes = 0;
    for (const Record* call : sender.sends) {
      const bool lacks = call->ok() && call->t <= period.end && call->t >= member.start->t &&
                         model_.message(call->id).delivered_at(member) > period.begin;
      if (lacks) bytes += call->bytes + bounds::message_bytes;
    }
    return bounds::wire_overhead * static_cast<double>(bytes);
  }

  // The time that the sender's bandwidth and the round trips add.
  [[nodiscard]] Seconds backlog_time(const Process& sender, const Span& period) const {
    double bytes = 0;
    double senders = 0;
    for (const Process& member : model_.processes()) {
      bytes += backlog(sender, member, period);
      if (!member.sends.empty() && member.running.touches(period.begin, period.end)) ++senders;
    }
    const double window = std::clamp(bounds::shared_window / std::max(senders, 1.0),
                                     bounds::window_min, bounds::window_max);
    const Seconds latency =
        model_.highest_latency(period.begin, period.end) - bounds::usual_latency;
    const double hops = connection_->direct.covers(period.begin, period.end) ? 2 : 4;
    const Seconds time =
        std::max(bytes / static_cast<double>(sender.settings.bandwidth),
                 backlog(sender, self_, period) / bounds::packet_bytes / window * hops * latency);
    return time > bounds::free_backlog_time ? time : 0;
  }

  // The same for the `length` before a deadline. It is only computed for a message that is late.
  [[nodiscard]] Seconds extra_time(const Message& message, Seconds deadline, Seconds length) {
    if (deadline == forever || message.delivered_at(self_) <= deadline) return 0;
    const auto [time, is_new] = backlog_times_.try_emplace({deadline, length});
    if (is_new) time->second = backlog_time(*message.sender, {deadline - length, deadline});
    return time->second;
  }

  // --- The obligations. Those that return true have settled the message.

  bool require_delivery(Check check, const Message& message, Seconds deadline) {
    const std::optional<Obligation> due = obligation(check, message, deadline);
    if (!due) return false;
    const Seconds delivered = message.delivered_at(self_);
    const bool met = delivered <= due->period.end;
    if (!met && (queue_was_full(due->period) ||
                 backlog_full_.touches(due->period.begin, due->period.end))) {
      return false;
    }
    report_.await(met, *due, model_.header().end, [&] {
      return "lacks " + label(message) + " at " + text_of(due->period.end) +
             "; delivered: " + text_of(delivered);
    });
    return met;
  }

  bool check_in_time(const Message& message, const Standing& standing) {
    const Seconds latest = message.call->t + bounds::outage;
    const auto deadline_with = [&](Seconds extra) {
      return std::min(
          connection_->good.after_period(bounds::delivery + extra, standing.since, latest),
          connection_->any.after_period(bounds::degraded_delivery + extra, standing.since, latest));
    };
    const Seconds deadline = deadline_with(extra_time(message, deadline_with(0), bounds::delivery));
    Check check = self_.is_restart ? Check::member_restarts : Check::exactly_once;
    if (!connection_->any.covers(standing.since, deadline)) check = Check::short_outage;
    if (standing.is_new) check = Check::member_joins;
    return require_delivery(check, message, deadline);
  }

  // The members that have received the message in packets, from its sender or from each other. A
  // history does not show push-pulls, so a copy that could have come either way counts.
  [[nodiscard]] std::vector<Delivery> holders(const Message& message) const {
    std::vector<Delivery> in_order = message.deliveries;
    std::ranges::stable_sort(in_order, {}, [](const Delivery& one) { return one.record->t; });
    std::vector<Delivery> found;
    for (const Delivery& one : in_order) {
      const Process& member = *one.by;
      if (&member == message.sender || !member.settings.multicast) continue;
      const Seconds to = one.record->t;
      const Seconds from =
          member.earliest(*one.record) - bounds::hops * model_.highest_latency(message.call->t, to);
      const auto could_pass = [&](const Delivery& earlier) {
        return model_.connection(*earlier.by, member).direct.covers(message.call->t, to);
      };
      // Only events also travel in push-pulls.
      if (message.call->kind != Kind::event ||
          model_.connection(*message.sender, member).any.touches(from, to) ||
          std::ranges::any_of(found, could_pass)) {
        found.push_back(one);
      }
    }
    return found;
  }

  // The earliest deadline that a holder of the message sets, once its sender has ended.
  template <class Deadline>
  [[nodiscard]] Seconds by_holders(const Message& message, const Deadline& deadline_of) const {
    Seconds deadline = forever;
    if (message.sender->stop == nullptr) return deadline;
    for (const auto& [holder, delivery] : holders(message)) {
      if (holder == &self_) continue;
      const Seconds since = std::max(message.sender->stop->t2, delivery->t);
      deadline = std::min(deadline, deadline_of(*holder, since));
    }
    return deadline;
  }

  bool check_passed_on(const Message& message) {
    const Process& sender = *message.sender;
    const Seconds sent = message.call->t;
    if (sender.stop == nullptr) return false;
    const Seconds outage_end =
        (~connection_->any).after_period(bounds::sender_patience, sent - bounds::sender_patience);
    if (outage_end <= sender.stop->t ||
        !sender.listing(self_.name)
             .alive.covers(sent, std::max(sent, sender.stop->t - bounds::rounding))) {
      return false;  // the sender had stopped waiting for it
    }
    const Seconds deadline = by_holders(message, [&](const Process& holder, Seconds since) {
      const Seconds end = since + bounds::passing_on;
      return model_.connection(holder, self_).direct.covers(sent, end) ? end : forever;
    });
    return require_delivery(Check::sender_crashes, message, deadline);
  }

  void require_report(Check check, const Message& message, Seconds deadline,
                      std::vector<Lack>& lacks) {
    std::optional<Obligation> due = obligation(check, message, deadline);
    if (!due) return;
    if (message.delivered_at(self_) <= due->period.end) {
      return report_.require(true, *due, [] { return ""; });
    }
    if (check == Check::no_silent_loss && !self_.reading.covers(message.call->t, message.call->t) &&
        self_.active.covers(message.call->t, message.call->t)) {
      due->check = Check::slow_reader_gets_missed;
    }
    lacks.push_back({*due, &message});
  }

  void check_reported(const Message& message, const Standing& standing) {
    const Seconds sent = message.call->t;
    const Seconds by_sender = reunited_.after_period(bounds::report, standing.since);
    if (by_sender != forever) {
      const Seconds extra = extra_time(message, by_sender, bounds::report);
      return require_report(Check::no_silent_loss, message,
                            reunited_.after_period(bounds::report + extra, standing.since), lacks_);
    }
    // Exception 9.
    if (!self_.in_company.touches(-forever, sent)) return;
    const Seconds by_others = by_holders(message, [&](const Process& holder, Seconds since) {
      if (standing.is_new && !holder.listing(self_.name).lost.covers(sent, sent)) return forever;
      const Connection& connection = model_.connection(holder, self_);
      return (connection.direct & connection.mutual)
          .after_period(bounds::report_by_others, since, sent + bounds::longest_outage);
    });
    require_report(Check::no_silent_loss_after_sender_ends, message, by_others, lacks_);
  }

  // True if the sender has dropped this process during its leave, and has reached nobody since. It
  // cannot tell that if another process has ended.
  [[nodiscard]] bool is_lost_while_cut_off(const Process& sender, const Record& leave) const {
    const Span* listed = sender.listing(self_.name).alive.next(leave.t + sender.lag);
    if (listed == nullptr || listed->begin > leave.t) return false;
    const Seconds lost = std::min(listed->end, leave.t2) - sender.lag;
    return std::ranges::all_of(model_.processes(), [&](const Process& other) {
      const Span lifetime = other.lifetime();
      if (&other == &sender || lifetime.end < leave.t || lifetime.begin > leave.t2) return true;
      return lifetime.end > leave.t2 && model_.path(sender, other).severed.covers(lost, leave.t2);
    });
  }

  void check_at_leave(const Message& message, const Standing& standing) {
    const Process& sender = *message.sender;
    const auto leave = std::ranges::find_if(sender.leaves, &Record::ok);
    if (leave == sender.leaves.end()) return;
    const Seconds left = (*leave)->t2;
    // A call can return well after the node has completed it.
    if (message.call->t2 >= left - sender.lag && message.call->t2 > (*leave)->t) return;
    const bool is_listed = sender.listing(self_.name).alive.covers(left - sender.lag, left);
    if (!is_listed && !is_lost_while_cut_off(sender, **leave)) return;
    const bool may_connect = (sender.settings.fallback && self_.settings.fallback) ||
                             model_.path(sender, self_).udp.touches((*leave)->t, left) ||
                             connection_->any.touches((*leave)->t, left);
    if (!standing.is_recipient && !may_connect) return;  // exception 12
    require_report(Check::leave_delivers, message, left, lacks_at_leave_);
  }

  void check_no_missed(const Process& sender, Seconds recipient_until) {
    if (&sender == &self_ || sender.is_restart) return;  // an event names no process
    const Seconds from = std::max(self_.start->t2, sender.start->t2);
    const Span* connected = connection_->any.next(from);
    if (connected == nullptr || connected->begin > from) return;
    const Span* full = backlog_full_.next(from);
    const Seconds until =
        std::min({connected->end, recipient_until, full != nullptr ? full->begin : forever});
    const auto missed = std::ranges::find_if(self_.missed, [&](const Record* event) {
      return event->t < until && is_from(*event, sender);
    });
    const bool met = missed == self_.missed.end();
    const Span period{from, met ? until : (*missed)->t};
    report_.require(met, {Check::restart_causes_no_missed, self_.id, sender.name, period}, [&] {
      return "got `missed` at " + text_of(period.end) + ", although " + std::string{sender.id} +
             " stayed connected";
    });
  }

  const Model& model_;
  const Process& self_;
  Report& report_;
  Seconds skips_until_ = -forever;
  Records overflows_;  // the `missed` events that a full queue explains
  std::vector<Lack> lacks_;
  std::vector<Lack> lacks_at_leave_;

  // With the sender that is being checked.
  const Connection* connection_ = nullptr;
  Spans reunited_;  // they are connected and list each other
  Spans backlog_full_;
  std::map<std::pair<Seconds, Seconds>, Seconds> backlog_times_;
};

}  // namespace

void check_deliveries(const Model& model, Report& report) {
  for (const Process& process : model.processes()) {
    if (process.settings.multicast) Receiver{model, process, report}.check();
  }
}

}  // namespace gossipod::sim::contract
