#include "swim/claims/suspicions.h"

#include <gossipod/assert.h>

#include <utility>

#include "swim/common/formulas.h"

namespace gossipod::swim {
namespace {

// The earliest on top; equal ones in the order of their slots, so that runs are repeatable.
constexpr auto later = [](const auto& a, const auto& b) {
  return a.at != b.at ? a.at > b.at : a.slot > b.slot;
};

}  // namespace

std::uint32_t Suspicions::begin(MemberIndex member, IdentityRef accuser, const Course& course,
                                TimePoint start) {
  const std::uint32_t slot = suspicions_.acquire();
  Suspicion& suspicion = suspicions_[slot];
  suspicion.member = member;
  suspicion.running = true;
  suspicion.accusers.push_back(std::move(accuser));
  suspicion.answered = false;
  start_course(slot, course, start, course.first_call);
  return slot;
}

bool Suspicions::confirm(std::uint32_t slot, const IdentityRef& accuser, TimePoint now) {
  Suspicion& suspicion = suspicions_[slot];
  GOSSIPOD_ASSERT(suspicion.running);
  if (suspicion.confirmations >= suspicion.course.wanted) return false;
  if (is_accuser(slot, accuser->name())) return false;
  suspicion.accusers.push_back(accuser);
  ++suspicion.confirmations;
  arm_end(slot, now);
  return true;
}

bool Suspicions::is_accuser(std::uint32_t slot, std::string_view name) const {
  return std::ranges::any_of(suspicions_[slot].accusers,
                             [&](const IdentityRef& known) { return known->name() == name; });
}

void Suspicions::arm_end(std::uint32_t slot, TimePoint not_before) {
  const Suspicion& suspicion = suspicions_[slot];
  const Course& course = suspicion.course;
  const Duration total =
      suspicion.confirmations > 0
          ? suspicion_timeout(suspicion.confirmations, course.wanted, course.low, course.high)
      : course.wanted == 0 ? course.low
                           : course.high;
  arm(slot, std::max(not_before, std::min(suspicion.deadline, suspicion.start + total)));
}

void Suspicions::lift(std::uint32_t slot) {
  Suspicion& suspicion = suspicions_[slot];
  GOSSIPOD_ASSERT(suspicion.running);
  suspicion.running = false;
  ++suspicion.generation;
  ++suspicion.call_generation;
  suspicion.accusers.clear();
  suspicions_.release(slot);
  if (suspicions_.size() > 0) return;
  heap_.clear();  // whatever is left in them is stale
  calls_.clear();
}

TimePoint Suspicions::next_deadline() {
  drop_stale();
  const TimePoint end = heap_.empty() ? never : heap_.front().at;
  return calls_.empty() ? end : std::min(end, calls_.front().at);
}

std::optional<MemberIndex> Suspicions::poll_expired(TimePoint now) {
  drop_stale();
  if (heap_.empty() || heap_.front().at > now) return std::nullopt;
  return suspicions_[heap_.front().slot].member;
}

std::optional<Suspicions::Call> Suspicions::poll_call(TimePoint now) {
  drop_stale();
  if (calls_.empty() || calls_.front().at > now) return std::nullopt;
  const std::uint32_t slot = calls_.front().slot;
  Suspicion& suspicion = suspicions_[slot];
  const Course& course = suspicion.course;
  const bool late = now + course.call_gap >= suspicion.start + course.low;
  arm_call(slot, now + (late ? course.late_gap : course.call_gap));
  const bool alone = course.wanted > 0 && suspicion.confirmations == 0;
  const bool doubtful = course.wanted == 0 || suspicion.confirmations < course.wanted;
  return Call{.member = suspicion.member,
              .number = suspicion.calls++,
              .answered = std::exchange(suspicion.answered, false),
              .doubtful = doubtful,
              .alone = alone,
              .checked = course.checked,
              .accuser = suspicion.accusers.front()};
}

void Suspicions::begin_anew(std::uint32_t slot, const Course& course, TimePoint now) {
  Suspicion& suspicion = suspicions_[slot];
  GOSSIPOD_ASSERT(suspicion.running);
  suspicion.accusers.resize(1);
  suspicion.answered = true;
  start_course(slot, course, now, course.call_gap);
}

void Suspicions::start_course(std::uint32_t slot, const Course& course, TimePoint start,
                              Duration first_call) {
  Suspicion& suspicion = suspicions_[slot];
  suspicion.course = course;
  suspicion.start = start;
  suspicion.deadline = never;
  suspicion.shift = StallShift{start};
  suspicion.confirmations = 0;
  suspicion.extended = false;
  suspicion.calls = 0;
  arm_end(slot, start);
  if (course.call_gap > Duration{0}) arm_call(slot, start + first_call);
}

void Suspicions::change(std::uint32_t slot, const Course& course, TimePoint start, TimePoint now) {
  Suspicion& suspicion = suspicions_[slot];
  GOSSIPOD_ASSERT(suspicion.running);
  const Course before = suspicion.course;
  if (course.low < before.low) suspicion.course = course;
  suspicion.course.wanted = std::min(before.wanted, course.wanted);
  suspicion.course.checked = before.checked || course.checked;
  suspicion.course.witnessed = before.witnessed || course.witnessed;
  suspicion.course.refused = before.refused || course.refused;
  suspicion.start = std::min(suspicion.start, start);
  arm_end(slot, now);
  if (suspicion.course.call_gap == Duration{0} || suspicion.calls > 0) return;
  const TimePoint first_call = std::max(now, suspicion.start + suspicion.course.first_call);
  if (first_call < suspicion.call_at) arm_call(slot, first_call);
}

void Suspicions::carry_over(std::uint32_t slot, TimePoint deadline) {
  Suspicion& suspicion = suspicions_[slot];
  suspicion.course.checked = true;
  arm(slot, std::clamp(deadline, suspicion.start + suspicion.course.low, suspicion.deadline));
}

Suspicions::Outcome Suspicions::outcome(std::uint32_t slot) const {
  const Suspicion& suspicion = suspicions_[slot];
  GOSSIPOD_ASSERT(suspicion.running);
  return {suspicion.confirmations,
          suspicion.course.wanted,
          suspicion.accusers.front(),
          suspicion.course.witnessed,
          suspicion.course.checked,
          suspicion.course.refused,
          suspicion.start,
          suspicion.deadline};
}

void Suspicions::delay(Duration lateness, TimePoint now, Duration grace) {
  heap_.clear();
  calls_.clear();
  for (std::uint32_t slot = 0; slot < suspicions_.all().size(); ++slot) {
    Suspicion& suspicion = suspicions_[slot];
    if (!suspicion.running) continue;
    const Duration shift = suspicion.shift.add(now, lateness);
    suspicion.start += shift;
    TimePoint deadline = suspicion.deadline + shift;
    if (deadline <= now && grace > Duration{0} && !std::exchange(suspicion.extended, true)) {
      deadline = now + grace;
    }
    arm(slot, deadline);
    if (suspicion.course.call_gap > Duration{0}) arm_call(slot, suspicion.call_at + shift);
  }
}

void Suspicions::arm(std::uint32_t slot, TimePoint at) {
  Suspicion& suspicion = suspicions_[slot];
  suspicion.deadline = at;
  push(heap_, &Suspicion::generation, {at, slot, ++suspicion.generation});
}

void Suspicions::arm_call(std::uint32_t slot, TimePoint at) {
  Suspicion& suspicion = suspicions_[slot];
  suspicion.call_at = at;
  push(calls_, &Suspicion::call_generation, {at, slot, ++suspicion.call_generation});
}

// Whoever is accused and cleared over and over leaves a stale entry each time, none of which comes
// to the top as long as an earlier suspicion runs.
void Suspicions::push(Heap& heap, Generation generation, const Entry& entry) {
  constexpr std::size_t few = 64;
  if (heap.size() >= 2 * suspicions_.size() + few) {
    std::erase_if(heap, [&](const Entry& old) { return is_stale(old, generation); });
    std::make_heap(heap.begin(), heap.end(), later);
  }
  heap.push_back(entry);
  std::push_heap(heap.begin(), heap.end(), later);
}

void Suspicions::drop_stale() {
  const auto drop = [this](Heap& heap, Generation generation) {
    while (!heap.empty() && is_stale(heap.front(), generation)) {
      std::pop_heap(heap.begin(), heap.end(), later);
      heap.pop_back();
    }
  };
  drop(heap_, &Suspicion::generation);
  drop(calls_, &Suspicion::call_generation);
}

}  // namespace gossipod::swim
