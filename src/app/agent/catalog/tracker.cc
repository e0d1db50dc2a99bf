#include "app/agent/catalog/tracker.h"

#include <algorithm>
#include <utility>

#include "serf/messages.h"

namespace gossipod::app::agent {

Tracker::Tracker(std::string self, const MemberMonitor& monitor, Directory& directory,
                 Recorder& recorder, OnEvent on_event, OnChange on_change)
    : self_{std::move(self)},
      monitor_{monitor},
      directory_{directory},
      recorder_{recorder},
      on_event_{std::move(on_event)},
      on_change_{std::move(on_change)} {}

void Tracker::on_notice(Notice notice) {
  constexpr std::size_t late_turns_max = 256;
  health_score_ = notice.step.health_score;
  const MemberRecord* known = directory_.find(notice.member);
  if (notice.id == Fact::Id::late_turn) {
    late_turns_.push_back(notice.step.at);
    if (late_turns_.size() > late_turns_max) late_turns_.pop_front();
  } else if (notice.id == Fact::Id::serf_status) {
    statuses_[notice.member] = notice.status;
    if (notice.status == serf::Status::none) statuses_.erase(notice.member);
    apply_status(notice.member);
  } else if (notice.step.cause == Cause::removal && known != nullptr && !known->is_live()) {
    if (known->state == MemberState::dead) mark_removed(*known);  // SWIM emits no event here
  } else {
    record(notice.id == Fact::Id::refuted ? self_ : notice.member, std::move(notice.step));
    if (notice.id != Fact::Id::confirmed || known == nullptr ||
        known->state != MemberState::suspect)
      return;
    MemberRecord member = *known;
    member.confirmations = confirmations(member.name);
    directory_.put(std::move(member));
  }
}

void Tracker::on_event(Event event) {
  using Kind = Event::Kind;
  const std::string& name = event.member.name;
  const MemberRecord* known = directory_.find(name);
  if (event.kind == Kind::message || event.kind == Kind::conflict) return on_event_(event, known);
  // These change no member record.
  if (event.kind == Kind::isolated || event.kind == Kind::reconnected || event.kind == Kind::missed)
    return on_event_(event, nullptr);

  const serf::Status status = status_of(name);
  const auto now = std::chrono::system_clock::now();
  // A member that announced a leave, or was forced to leave, is reported as left and not as dead.
  const bool pruned = status == serf::Status::none && known != nullptr && known->leaving;
  if (event.kind == Kind::dead && (status == serf::Status::left || pruned)) {
    event.kind = Kind::leave;
    event.member.state = MemberState::left;
  }
  MemberRecord member = known != nullptr ? *known : MemberRecord{};
  if (event.kind == Kind::refuted && known != nullptr) {
    member.incarnation = event.member.incarnation;
  } else if (event.kind == Kind::update && known != nullptr) {
    static_cast<Member&>(member) = event.member;
    member.state = known->state;
    record(name, {.kind = Step::Kind::update, .at = now});
  } else {
    static_cast<Member&>(member) = event.member;
    const bool suspected = event.kind == Kind::suspect || event.kind == Kind::dead;
    member.from_snapshot = false;
    member.since = now;
    member.by = event.by;
    member.cause = event.cause;
    member.confirmations = suspected ? std::max(event.confirmations, confirmations(name)) : 0;
    if (!suspected || !event.accuser.empty()) member.accuser = event.accuser;
    if (event.kind == Kind::suspect) member.accuser = event.by;
    if (status == serf::Status::leaving) member.leaving = true;
    if (status == serf::Status::alive || !member.is_live()) member.leaving = false;
    const auto probes = member.is_live() ? std::nullopt : monitor_.find(name);
    member.last_probes = probes ? std::make_shared<MemberStats>(*probes) : nullptr;
  }
  directory_.put(std::move(member));
  on_event_(event, directory_.find(name));
  apply_status(name);
}

void Tracker::add_absent(const serf::Member& absent) {
  if (status_of(absent.name) != serf::Status::failed || directory_.find(absent.name) != nullptr)
    return;
  MemberRecord member;
  member.name = absent.name;
  member.endpoint = absent.endpoint;
  member.metadata = serf::encode_tags(absent.tags, serf::Options{}.protocol).value_or("");
  member.state = MemberState::dead;
  member.from_snapshot = true;
  member.since = std::chrono::system_clock::now();
  directory_.put(member);
  on_change_("update", member);
}

serf::Status Tracker::status_of(std::string_view name) const {
  const auto found = statuses_.find(name);
  return found == statuses_.end() ? serf::Status::none : found->second;
}

void Tracker::apply_status(const std::string& name) {
  using serf::Status;
  const MemberRecord* known = directory_.find(name);
  if (known == nullptr) return;
  const Status status = status_of(name);
  if (known->is_live() && status == (known->leaving ? Status::alive : Status::leaving)) {
    MemberRecord member = *known;
    member.leaving = !member.leaving;
    directory_.put(std::move(member));
    on_change_(known->leaving ? "leaving" : "update", *known);
  } else if (known->state == MemberState::dead && status == Status::left) {
    mark_removed(*known);
  } else if (!known->is_live() && status == Status::none) {
    const MemberRecord member = *known;
    directory_.erase(name);
    on_change_("reap", member);
  }
}

void Tracker::mark_removed(MemberRecord member) {
  member.state = MemberState::left;
  member.since = std::chrono::system_clock::now();
  member.cause = Cause::removal;
  member.by.clear();
  record(member.name, {.kind = Step::Kind::leave, .at = member.since, .cause = member.cause});
  directory_.put(member);
  on_change_("leave", member);
}

void Tracker::record(const std::string& name, Step step) {
  while (!late_turns_.empty() && step.at - late_turns_.front() > std::chrono::minutes{1})
    late_turns_.pop_front();
  step.late_turns = static_cast<std::uint32_t>(late_turns_.size());
  step.health_score = health_score_;
  recorder_.add(name, std::move(step));
}

// Counts from the history, because a dead message from a peer has no confirmation count.
std::uint32_t Tracker::confirmations(std::string_view name) const {
  std::uint32_t count = 0;
  for (const Step& step : recorder_.history(name)) {
    if (step.kind == Step::Kind::join || step.kind == Step::Kind::alive) count = 0;
    if (step.kind == Step::Kind::confirmed) ++count;
  }
  return count;
}

}  // namespace gossipod::app::agent
