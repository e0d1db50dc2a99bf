// What docs/delivery.md forbids: duplicates, messages that are old, expired or were never sent, and
// calls that give up early.
#include <algorithm>
#include <set>

#include "bounds.h"
#include "checks.h"

namespace gossipod::sim::contract {
namespace {

// Exception 11: an age is rounded down, and excludes the time in transit.
Seconds transit(const Model& model, const Process& process, const Message& message, Seconds end) {
  const Seconds sent = message.call->t;
  // Gossip can pass through every member that has it earlier.
  const auto earlier = std::ranges::count_if(
      message.deliveries, [&](const Delivery& one) { return one.record->t < end; });
  const double hops = std::max(bounds::hops, static_cast<double>(earlier));
  const bool relayed =
      !model.configured_path(*message.sender, process).covers(sent - bounds::delivery, end);
  // A receiver measures delays against the fastest frame of a connection, which may itself have
  // been retransmitted.
  const Process& sender = *message.sender;
  const bool uses_tcp = relayed || !sender.settings.datagrams || !process.settings.datagrams;
  const bool is_retransmitted = uses_tcp && model.path(sender, process).lossy.touches(sent, end);
  return hops * (model.highest_latency(sent, end) + bounds::age_resolution) +
         (is_retransmitted ? bounds::tcp_retransmission : 0) +
         (relayed ? bounds::time_in_relay : 0);
}

// Exception 11: Serf passes events on without an age. Such an event counts as new unless the first
// member with which the process exchanges state knows it, and any member may be that.
bool may_count_as_new(const Model& model, const Process& process, const Message& message,
                      Seconds delivered) {
  bool lacks_age = false;
  bool is_unknown = false;
  const Seconds start = process.start->t;
  for (const Process& other : model.processes()) {
    if (&other == &process || !other.running.touches(message.call->t, delivered)) continue;
    lacks_age = lacks_age || other.settings.foreign;
    if (!other.running.touches(start, delivered)) continue;
    if (other.settings.foreign) {  // its deliveries are not recorded
      const Path& path = model.path(*message.sender, other);
      const Spans reachable = (path.udp & other.active) - path.lossy - path.narrow;
      is_unknown = is_unknown || !reachable.covers(message.call->t, start);
    } else {
      is_unknown = is_unknown || message.delivered_at(other) > start;
    }
  }
  return message.call->kind == Kind::event && lacks_age && is_unknown;
}

// Exception 11: Serf does not add its own pause to the age of a query.
bool may_have_waited(const Model& model, const Message& message, Seconds delivered) {
  return message.call->kind == Kind::query &&
         std::ranges::any_of(model.processes(), [&](const Process& other) {
           return other.settings.foreign &&
                  (other.running - other.active).touches(message.call->t, delivered) &&
                  other.running.touches(delivered - bounds::delivery, delivered);
         });
}

bool wants_old_messages(const Process& process, Seconds time) {
  return process.settings.snapshot || std::ranges::any_of(process.joins, [&](const Record* join) {
           return join->details->replay && join->t <= time;
         });
}

void check_delivery(const Model& model, const Process& process, const Record& delivery,
                    Report& report) {
  const Message& message = model.message(delivery.id);
  const Record* call = message.call;
  const auto require = [&](Check check, bool met, const char* problem) {
    const Obligation obligation{check,
                                process.id,
                                call != nullptr ? message.sender->name : Text{},
                                {call != nullptr ? call->t : delivery.t, delivery.t},
                                delivery.id};
    report.require(met, obligation, [&] {
      return "delivered message " + std::to_string(delivery.id) + " at " + text_of(delivery.t) +
             ", " + problem;
    });
  };
  const bool was_sent =
      call != nullptr && call->t <= delivery.t && (call->ok() || call->result == "unknown");
  require(Check::only_sent_messages, was_sent, "which was not sent");
  if (!was_sent) return;
  if (call->details && call->details->to) {
    require(Check::only_sent_messages, std::ranges::count(*call->details->to, process.name) > 0,
            "although it does not match the filters");
  }
  if (!message.sender->settings.foreign || call->kind != Kind::broadcast) {
    const auto first = std::ranges::find(message.deliveries, &process, &Delivery::by);
    require(Check::never_twice, first->record == &delivery, "for the second time");
  }
  if (!message.sender->settings.multicast) return;  // its messages have no age
  if (!wants_old_messages(process, delivery.t)) {
    const Seconds age = process.start->t - call->t2;
    require(Check::nothing_old,
            age <= 0 || age <= transit(model, process, message, delivery.t) ||
                may_count_as_new(model, process, message, delivery.t) ||
                may_have_waited(model, message, delivery.t),
            "which was sent before it started");
  }
  if (call->kind == Kind::query) {
    const Seconds excess = process.earliest(delivery) - (call->t2 + call->timeout);
    require(Check::query_deadline,
            excess <= 0 || excess <= transit(model, process, message, delivery.t) ||
                may_have_waited(model, message, delivery.t),
            "after its timeout");
  }
}

void check_waiting_calls(const Process& sender, Report& report) {
  const Record* last_to_return = nullptr;
  std::multiset<Seconds> waiting;  // the ends of the calls
  for (const Record* call : sender.sends) {
    if (call->wait == 0 || call->result == "unknown") continue;
    waiting.erase(waiting.begin(), waiting.lower_bound(call->t));
    const bool too_many = waiting.size() >= bounds::waiting_calls;
    waiting.insert(call->t2);
    const auto require = [&](bool met, const char* problem) {
      report.require(met, {Check::backpressure, sender.id, {}, {call->t, call->t2}, call->id},
                     [&] { return "sent message " + std::to_string(call->id) + ": " + problem; });
    };
    const Seconds timeout = call->t + call->wait;
    require(call->result != "busy" || too_many || call->t2 >= timeout - bounds::rounding,
            "`busy` before the timeout");
    require(call->t2 <= sender.active.after_period(sender.lag + bounds::at_once, timeout),
            "the call outlasted its timeout");
    if (!call->ok()) continue;
    const bool overtook = last_to_return != nullptr && last_to_return->t < call->t - sender.lag &&
                          last_to_return->t2 > sender.active.after_period(sender.lag, call->t2);
    require(!overtook, "it overtook a call that was waiting");
    if (last_to_return == nullptr || call->t2 > last_to_return->t2) last_to_return = call;
  }
}

}  // namespace

void check_messages(const Model& model, Report& report) {
  for (const Process& process : model.processes()) {
    if (!process.settings.multicast) continue;
    for (const Record* delivery : process.deliveries) {
      check_delivery(model, process, *delivery, report);
    }
    check_waiting_calls(process, report);
  }
}

}  // namespace gossipod::sim::contract
