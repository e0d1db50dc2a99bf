#include "swim/state/sync_calls.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <utility>

namespace gossipod::swim {
namespace {

constexpr std::uint8_t sync_errors_max = 3;  // for each member

}  // namespace

void SyncCalls::add(TimePoint now, OperationId operation) {
  Call call{.operation = operation, .number = ++last_call_, .progress_at = now};
  for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
    const MemberIndex member{slot};
    if (member != context_.self && replicas_[member].live) call.members.push_back(member);
  }
  calls_.push_back(std::move(call));
  compare_at_ = now;
}

// The member may be slow or lack what is missing, so another one is asked after an interval.
std::uint64_t SyncCalls::on_comparison_started(TimePoint now) {
  compare_at_ = now + context_.config.probing_interval;
  return last_call_;
}

void SyncCalls::on_compared(TimePoint now, std::uint64_t last_call, bool finished) {
  if (last_call <= compared_) return;
  if (finished) compared_ = last_call;
  for (Call& call : calls_) {
    if (call.number <= last_call) call.progress_at = now;
  }
  if (last_call == last_call_) compare_at_ = now + context_.config.probing_interval;
}

void SyncCalls::on_comparison_failed(TimePoint now) {
  if (compared_ < last_call_) compare_at_ = now;
}

void SyncCalls::on_error(const Error& why) {
  for (Call& call : calls_) call.failure = why;
}

bool SyncCalls::is_missing(MemberIndex member) const {
  const Replica& replica = replicas_[member];
  if (replica.is_support_open()) return !replica.reported_stateless;
  // A comparison does not update the map of an earlier run.
  return replica.support == Replica::Support::yes &&
         (!replica.counts() || replica.stamp.generation < replica.announced.generation);
}

// True if no member that may have state responds to pulls.
bool SyncCalls::is_cut_off() const {
  for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
    const MemberIndex member{slot};
    const Replica& replica = replicas_[member];
    if (member == context_.self || replica.support == Replica::Support::no) continue;
    if (replica.source.errors < sync_errors_max) return false;
  }
  return true;
}

std::optional<Result<void>> SyncCalls::advance(TimePoint now, Call& call) const {
  if (!replicas_.own().live) return state_has_ended();
  const auto missing = [&](MemberIndex member) { return is_missing(member); };
  if (std::erase_if(call.missing, std::not_fn(missing)) > 0) call.progress_at = now;
  // A map that had arrived may be gone again.
  if (call.missing.empty()) {
    std::ranges::copy_if(call.members, std::back_inserter(call.missing), missing);
  }
  const auto has_state = [&](MemberIndex member) { return replicas_.is_capable_peer(member); };
  const bool compared = call.number <= compared_ || std::ranges::none_of(call.members, has_state);
  if (compared && call.missing.empty()) return Result<void>{};
  if (!compared && call.failure && is_cut_off()) return *call.failure;
  if (now < call.progress_at + patience()) return std::nullopt;
  if (call.missing.empty()) {
    return call.failure.value_or(Error{Errc::timed_out, "state", "no member has responded"});
  }
  const std::string name{table_[call.missing.front()].identity->name()};
  return Error{Errc::timed_out, "state", "the map of " + name + " has not arrived"};
}

void SyncCalls::settle(TimePoint now) {
  for (auto call = calls_.begin(); call != calls_.end();) {
    const auto outcome = advance(now, *call);
    if (!outcome) {
      ++call;
      continue;
    }
    context_.done(call->operation, *outcome ? std::nullopt : std::optional{outcome->error()});
    call = calls_.erase(call);
  }
}

TimePoint SyncCalls::next_deadline() const {
  TimePoint next = never;
  for (const Call& call : calls_) next = std::min(next, call.progress_at + patience());
  return next;
}

}  // namespace gossipod::swim
