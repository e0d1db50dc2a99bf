#include "serf/roster.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <ranges>

#include "serf/codec.h"

namespace gossipod::serf {
namespace {

bool is_present(Status status) { return status == Status::alive || status == Status::leaving; }

void describe(Member& member, const swim::Identity& who) {
  member = {std::string{who.name()}, who.endpoint(), decode_tags(who.metadata()), member.status,
            who.versions()};
}

void log_status(Context& context, std::string_view member, Status status) {
  context.reporter.tell(context.now, Fact::Level::debug, Fact::Id::serf_status,
                        {{"member", member}, {"status", static_cast<std::uint64_t>(status)}});
}

}  // namespace

Roster::Roster(Context& context, Vivaldi& vivaldi, LamportTime remembered)
    : context_{context}, vivaldi_{vivaldi} {
  clock_.advance_to(remembered + 1);
}

// --- SWIM events

void Roster::on_join(const swim::Identity& who) {
  auto expected = expected_.extract(std::string{who.name()});
  if (expected && expected.mapped().endpoint != who.endpoint())
    report_leave(std::move(expected.mapped()));
  Row& row = rows_[std::string{who.name()}];
  describe(row.member, who);
  if (row.member.status == Status::failed && context_.now - row.gone_at < flap_window) {
    ++context_.stats.member_flaps;
  }
  const auto early = early_.extract(row.member.name);
  if (early) row.ltime = early.mapped().ltime;
  row.joined_at = context_.now;
  set_status(row, early && early.mapped().leave ? Status::leaving : Status::alive);
  ++context_.stats.member_joins;
  context_.record(row.member, Status::alive);
  emit(Event::Kind::member_join, row.member);
}

void Roster::on_update(const swim::Identity& who) {
  Row* const row = row_of(who.name());
  if (row == nullptr) return;
  describe(row->member, who);
  // A forced leave has already removed it from the snapshot.
  if (row->member.status == Status::alive) context_.record(row->member, Status::alive);
  ++context_.stats.member_updates;
  emit(Event::Kind::member_update, row->member);
}

void Roster::on_gone(const swim::Identity& who, bool left_gracefully) {
  Row* const row = row_of(who.name());
  if (row == nullptr || !is_present(row->member.status)) return;
  // A SWIM leave counts as graceful even if the leave intent has not arrived yet.
  const bool left = left_gracefully || row->member.status == Status::leaving;
  const Prune prune = row->prune;
  row->gone_at = context_.now;
  set_status(*row, left ? Status::left : Status::failed);
  report_gone(row->member);
  if (prune == Prune::here) erase(*row, true);
  if (prune == Prune::everywhere) announce_leave(std::string{who.name()}, true, [](const auto&) {});
}

void Roster::report_gone(const Member& member) {
  const bool left = member.status == Status::left;
  ++(left ? context_.stats.member_leaves : context_.stats.member_failures);
  emit(left ? Event::Kind::member_leave : Event::Kind::member_failed, member);
}

// --- Members of the snapshot

void Roster::expect(Member member) {
  if (member.status == Status::failed) {
    add_absent(std::move(member), Status::failed);
  } else {
    std::string name = member.name;
    expected_.emplace(std::move(name), std::move(member));
  }
}

// A peer's state has an intent for each member that it lists. A cluster lists its failed members,
// so one without an intent has left or was removed. The node still looks for it.
void Roster::report_expected() {
  for (auto& [name, member] : std::exchange(expected_, {})) {
    if (context_.merged && !early_.contains(name)) {
      report_leave(std::move(member));
      context_.record_removal(name);
    } else {
      report_gone(add_absent(std::move(member), Status::failed).member);
    }
  }
}

void Roster::report_leave(Member member) {
  member.status = Status::left;
  report_gone(member);
}

Roster::Row& Roster::add_absent(Member member, Status status) {
  Row& row = rows_[member.name];
  row.member = std::move(member);
  if (const auto early = early_.extract(row.member.name)) row.ltime = early.mapped().ltime;
  row.gone_at = context_.now;
  set_status(row, status);
  return row;
}

// --- Intents

bool Roster::witness(LamportTime ltime) {
  if (!clock_.witness(ltime)) {
    context_.drop("intent", "Lamport time too far ahead");
    return false;
  }
  context_.record(Snapshot::Clock::member, clock_.time() - 1);
  return true;
}

bool Roster::keep_early(std::string_view name, LamportTime ltime, bool leave) {
  if (const auto known = early_.find(name); known != early_.end()) {
    if (ltime <= known->second.ltime) return false;
  } else if (name.size() > limits::name_bytes_max || early_.size() >= limits::serf_absent_max) {
    context_.drop("intent", "name too long, or too many intents for unknown members");
    return false;
  }
  early_[std::string{name}] = {ltime, leave, context_.now};
  sweep_at_ = std::min(sweep_at_, context_.now + intent_lifetime);
  if (leave) context_.node.stop_looking_for(name);
  return true;
}

bool Roster::take(const JoinIntent& intent) {
  if (!witness(intent.ltime)) return false;
  Row* const row = row_of(intent.node);
  if (row == nullptr) return keep_early(intent.node, intent.ltime, false);
  if (intent.ltime <= row->ltime) return false;
  row->ltime = intent.ltime;
  if (row->member.status != Status::leaving) return true;
  set_status(*row, Status::alive);
  context_.record(row->member, Status::alive);  // see announce_leave
  return true;
}

bool Roster::take_early(const LeaveIntent& intent) {
  if (!keep_early(intent.node, intent.ltime, true)) return false;
  if (auto expected = expected_.extract(std::string{intent.node})) {
    Row& row = add_absent(std::move(expected.mapped()), Status::left);
    report_gone(row.member);
    if (intent.prune) erase(row, true);
  }
  return true;
}

bool Roster::take(const LeaveIntent& intent) {
  if (!witness(intent.ltime)) return false;
  Row* const row = row_of(intent.node);
  if (row == nullptr) return take_early(intent);
  const bool ours = intent.node == context_.config.name;
  if (ours && !context_.leaving) {
    // Refute equal times too: a member that received this leave first ignores our earlier join.
    if (intent.ltime >= row->ltime) announce_join();
    return false;
  }
  if (intent.ltime <= row->ltime) return false;
  row->ltime = row->left_ltime = intent.ltime;
  if (row->member.status == Status::alive) set_status(*row, Status::leaving);
  if (row->member.status == Status::failed) {
    set_status(*row, Status::left);
    emit(Event::Kind::member_leave, row->member, true);
  }
  if (!intent.prune || ours) return true;
  if (row->member.status == Status::leaving) {
    row->prune = Prune::here;
  } else {
    erase(*row, true);
  }
  return true;
}

void Roster::announce_join() {
  if (context_.leaving) return;
  const JoinIntent intent{clock_.time(), context_.config.name};
  take(intent);
  context_.originate(context_.intent_queue, encode(intent));
}

void Roster::announce_leave(const std::string& name, bool prune, Done done) {
  Row* const row = row_of(name);
  // Serf agents would remove a live member permanently despite its refutation, so defer the prune.
  const bool present = row != nullptr && is_present(row->member.status);
  const LeaveIntent intent{clock_.time(), name, prune && !present};
  const bool is_new = take(intent);
  if (present && name != context_.config.name) {
    if (prune) row->prune = Prune::everywhere;
    context_.record_removal(name);  // in case this node restarts before the verdict
  }
  if (!is_new || context_.node.live_peers(1).empty()) return done({});
  context_.originate(
      name == context_.config.name ? context_.own_leave_queue : context_.intent_queue,
      encode(intent),
      context_.within_timeout(std::move(done), "timed out broadcasting node removal"));
}

void Roster::repeat_own_leave() {
  const std::string& name = context_.config.name;
  const Row* const row = row_of(name);
  if (row != nullptr)
    context_.originate(context_.own_leave_queue, encode(LeaveIntent{row->ltime, name}));
}

// --- Push-pulls

void Roster::write(State& state) const {
  state.member_time = clock_.time();
  state.status_times.emplace().reserve(rows_.size());
  state.left.emplace();
  for (const auto& [name, member] : expected_) state.status_times->emplace_back(name, 0);
  for (const auto& [name, row] : rows_) {
    if (row.member.status == Status::left) {
      // The peer adds 1, which must not override a join intent that has overtaken the rejoin.
      state.status_times->emplace_back(name, row.left_ltime);
      state.left->emplace_back(name);
      continue;
    }
    // The peer treats these as join intents. Given the exact time, it would ignore the leave intent
    // and report a failure.
    const bool hidden = row.member.status == Status::leaving && row.ltime > 0;
    state.status_times->emplace_back(name, hidden ? row.ltime - 1 : row.ltime);
  }
}

void Roster::merge(const State& state) {
  clock_.advance_to(state.member_time);
  std::map<std::string_view, LamportTime> left;
  for (const std::string_view name : items(state.left)) left[name] = 0;
  bool missed_intent = false;
  for (const auto& [name, ltime] : items(state.status_times)) {
    if (const auto found = left.find(name); found != left.end()) {
      found->second = ltime;
    } else if (take(JoinIntent{ltime, name}) && name == context_.config.name) {
      missed_intent = true;  // an unseen intent about this node, possibly a force-leave
    }
  }
  for (const auto& [name, ltime] : left) {
    // Skip known leaves, or peers would increment the time forever and override a later rejoin.
    const Member* const known = find(name);
    if (known == nullptr || known->status != Status::left) take(LeaveIntent{ltime + 1, name});
  }
  if (missed_intent) announce_join();
  resend_leave_intents();
}

// A member that is marked as leaving may have missed the force-leave. Resend it so it can refute.
// The time is raised, because a Serf agent ignores a leave with the time of its own join intent.
void Roster::resend_leave_intents() {
  std::size_t left = resends_max;
  for (const auto& [name, row] : rows_) {
    if (row.member.status != Status::leaving || name == context_.config.name) continue;
    context_.node.send(context_.now, 0, {row.member.endpoint, name},
                       as_bytes(encode(LeaveIntent{row.ltime + 1, name})));
    if (--left == 0) return;
  }
}

// The leave intent of a member that has just joined may belong to its earlier run, and the gossip
// of its newer join intent may have missed this node. A push-pull brings that intent.
void Roster::doubt_leave(const Row& row) {
  const std::string& name = row.member.name;
  if (name == context_.config.name || context_.now - row.joined_at >= recent_join_window) return;
  if (unverified_.empty()) schedule_verification();
  unverified_[name] = verifications_max;
}

void Roster::verify_leaves() {
  std::erase_if(unverified_, [this](const auto& entry) {
    const Member* const member = find(entry.first);
    return entry.second == 0 || member == nullptr || member->status != Status::leaving;
  });
  if (unverified_.empty()) return;
  auto& [name, attempts_left] =
      *std::ranges::max_element(unverified_, {}, [](const auto& entry) { return entry.second; });
  --attempts_left;
  context_.node.push_pull_with(context_.now, name);
  schedule_verification();
}

// All members doubt a real leave at the same time, so large clusters wait longer for it to finish.
void Roster::schedule_verification() {
  const Duration scaled = verification_delay_per_member * static_cast<Duration::rep>(rows_.size());
  context_.call_in(std::max(verification_delay_min, scaled), [this] { verify_leaves(); });
}

// --- Reaping

void Roster::set_status(Row& row, Status status) {
  const std::string& name = row.member.name;
  gone_.erase({std::exchange(row.reap_at, never), name});
  row.had_failed = std::exchange(row.member.status, status) == Status::failed;
  log_status(context_, name, status);
  row.prune = Prune::no;
  row.left_ltime = row.ltime;
  if (status == Status::leaving) doubt_leave(row);
  if (is_present(status) || name == context_.config.name) return;
  const bool failed = status == Status::failed;
  row.reap_at = row.gone_at +
                (failed ? context_.config.reconnect_timeout : context_.options.tombstone_timeout);
  gone_.emplace(row.reap_at, name);
  context_.record(row.member, status);
  if (!failed) context_.node.stop_looking_for(name);
}

void Roster::erase(Row& row, bool forced) {
  const std::string name = row.member.name;
  if (row.member.status == Status::failed) context_.record_removal(name);
  emit(Event::Kind::member_reap, row.member, forced);
  gone_.erase({row.reap_at, name});
  log_status(context_, name, Status::none);
  vivaldi_.forget(name);
  rows_.erase(name);
}

void Roster::reap() {
  while (!gone_.empty() &&
         (gone_.begin()->first <= context_.now || gone_.size() > limits::serf_absent_max)) {
    erase(*row_of(gone_.begin()->second), false);
  }
  if (sweep_at_ > context_.now) return;
  std::erase_if(early_,
                [&](const auto& one) { return one.second.at + intent_lifetime <= context_.now; });
  sweep_at_ = early_.empty() ? never : context_.now + intent_lifetime / 20;
}

TimePoint Roster::next_deadline() const {
  return std::min(sweep_at_, gone_.empty() ? never : gone_.begin()->first);
}

// --- Events and inspection

void Roster::emit(Event::Kind kind, const Member& member, bool forced) {
  const std::string ip = ip_to_string(member.endpoint);
  context_.reporter.tell(context_.now, Fact::Level::info, Fact::Id::serf_member,
                         {{"event", to_string(kind)},
                          {"member", member.name},
                          {"ip", ip},
                          {"forced", std::uint64_t{forced}}});
  context_.emit({.kind = kind, .members = {member}});
}

Roster::Row* Roster::row_of(std::string_view name) {
  const auto found = rows_.find(name);
  return found == rows_.end() ? nullptr : &found->second;
}

const Member* Roster::find(std::string_view name) const {
  const auto found = rows_.find(name);
  return found == rows_.end() ? nullptr : &found->second.member;
}

std::vector<Member> Roster::list() const {
  return {std::from_range, rows_ | std::views::values | std::views::transform(&Row::member)};
}

std::set<std::string> Roster::left_since(TimePoint time) const {
  std::set<std::string> names;
  for (const auto& [name, row] : rows_) {
    if (row.member.status == Status::left && !row.had_failed && row.gone_at >= time)
      names.insert(name);
  }
  return names;
}

void Roster::fill(Stats& stats) const {
  stats.members = rows_.size();
  stats.member_time = clock_.time();
  for (const auto& [name, row] : rows_) {
    stats.failed += row.member.status == Status::failed ? 1 : 0;
    stats.left += row.member.status == Status::left ? 1 : 0;
  }
}

}  // namespace gossipod::serf
