#include "swim/state/puller.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <utility>

#include "swim/state/reader_pace.h"
#include "swim/state/records.h"

namespace gossipod::swim {
namespace {

constexpr Duration pull_retry_min = std::chrono::milliseconds{50};
constexpr Duration repeat_backoff_max = std::chrono::seconds{30};
constexpr std::size_t fetch_entries_max = 1024;

// In probing intervals. The time bound in docs/state.md depends on these.
constexpr int check_intervals = 3;
constexpr int detour_intervals_max = 4;
constexpr int retry_intervals_max = 8;

// Counts an attempt, and returns the time until the next one.
Duration next_pull_backoff(std::uint8_t& attempts, Duration longest) {
  constexpr std::uint8_t attempts_max = 16;
  const Duration backoff = std::min(pull_retry_min * (1 << attempts), longest);
  if (attempts < attempts_max) ++attempts;
  return backoff;
}

std::string_view name_of_peer(const Pull& pull) { return pull.peer->name(); }

}  // namespace

Puller::Puller(const PullerParts& parts, TimePoint now)
    : PullerParts{parts}, check_at_{now + intervals(check_intervals)} {}

// --- Reasons to pull

void Puller::want(TimePoint now, MemberIndex member, Duration delay) {
  Replica& replica = replicas_[member];
  if (!replica.is_wanted()) return;
  const bool waits = replica.fetch_at != TimePoint{};
  replica.fetch_at = waits ? std::min(replica.fetch_at, now + delay) : now + delay;
  due_ = std::min(due_, std::max(now, replica.fetch_at));
}

void Puller::on_digest(TimePoint now, MemberIndex member, bool same) {
  check_at_ = now + intervals(check_intervals);
  PullSource& source = replicas_[member].source;
  if (same) {
    repeat_backoff_ = {};
    repeat_at_ = now;
    source.planned.reset();
  } else if (repeat_at_ <= now || source.compared != replicas_.digest()) {
    plan(now, member, Pull::Kind::comparison);
  }
}

void Puller::plan(TimePoint now, MemberIndex member, Pull::Kind kind) {
  // An overloaded node must not collect comparisons faster than it runs them.
  if (kind == Pull::Kind::comparison && pause(now) > Duration{0}) {
    for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
      PullSource& other = replicas_[MemberIndex{slot}].source;
      if (other.planned == kind) other.planned.reset();
    }
  }
  std::optional<Pull::Kind>& planned = replicas_[member].source.planned;
  if (planned != Pull::Kind::comparison) planned = kind;
  want_any(now);
}

void Puller::forget_failures() {
  for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
    PullSource& source = replicas_[MemberIndex{slot}].source;
    source.errors = 0;
    source.failures = std::min<std::uint8_t>(source.failures, 1);
    source.retry_at = TimePoint::min();
  }
}

// --- Starting pulls

void Puller::settle(TimePoint now) {
  if (check_at_ <= now) {  // most probes go to members without the feature
    check_at_ = now + intervals(check_intervals);
    if (const auto member = choose(now, /*prefers_working=*/false)) check(now, *member);
  }
  due_ = std::min(due_, syncs_.compare_at());
  while (due_ <= now) {
    due_ = never;
    auto pull = may_start(now) ? next_pull(now) : std::nullopt;
    if (!pull) return;
    due_ = now;
    start(now, *std::move(pull));
  }
}

// Concurrent pulls would transfer the same maps, so another one starts only if the last is slow.
bool Puller::may_start(TimePoint now) {
  if (running_.size() == limits::state_pulls_max) return false;
  if (!running_.empty()) {
    const Duration patience = context_.config.ack_timeout / 4 * (1 << running_.size());
    if (!has_come(now, running_.back().started + patience)) return false;
  }
  due_ = rate_.covers(now) ? never : now + pull_retry_min / 2;
  return due_ == never;
}

void Puller::start(TimePoint now, Pull pull) {
  Replica* const peer = peer_of(pull);
  if (peer == nullptr) return;
  rate_.spend(now);
  context_.reporter.count(Counter::state_pulls);
  pull.started = peer->source.asked_at = now;
  if (pull.kind != Pull::Kind::check) last_pull_ = now;
  asked_silent_ = peer->support == Replica::Support::silent;
  pull.peer_stamp = peer->announced;
  // The connect and the transfer each have the timeout.
  pull.stream = exchanges_.open(now + 2 * context_.config.stream_timeout,
                                {.owner = &owner_, .peer = pull.peer});
  running_.push_back(std::move(pull));
}

std::optional<Pull> Puller::next_pull(TimePoint now) {
  if (!continued_.empty()) {
    Pull pull = std::move(continued_.back());
    continued_.pop_back();
    return pull;
  }
  if (context_.leaving) return std::nullopt;
  if (has_come(now, syncs_.compare_at())) {
    const auto member = choose(now, /*prefers_working=*/true);
    if (member) return pull_from(now, *member, Pull::Kind::comparison);
  }
  const bool late = !has_come(now, last_pull_ + pause(now));
  if (late) due_ = std::min(due_, now + 2 * pull_retry_min);
  const bool fetches = !late || late_fetches_.covers(now);
  auto pull = fetches ? next_detour(now) : std::nullopt;
  if (!pull) pull = next_direct(now, !late, fetches);
  if (late && pull && pull->kind == Pull::Kind::fetch) late_fetches_.spend(now);
  return pull;
}

// The maps of owners that are slow or have failed are requested by UDP and from another member.
std::optional<Pull> Puller::next_detour(TimePoint now) {
  std::optional<MemberIndex> first;
  for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
    const MemberIndex member{slot};
    Replica& replica = replicas_[member];
    if (member == context_.self || !replica.is_wanted()) continue;
    if (replica.source.failures == 0 && !is_asked(member)) continue;
    if (!has_come(now, std::max(replica.fetch_at, replica.detour_at))) continue;
    replica.detour_at = now + next_pull_backoff(replica.detours, intervals(detour_intervals_max));
    due_ = std::min(due_, replica.detour_at);
    if (!replica.doubted) publisher_.request_update(member);
    first = first.value_or(member);
  }
  const auto source = first ? choose(now, /*prefers_working=*/true) : std::nullopt;
  if (!source) return std::nullopt;
  return Pull{.peer = table_[*source].identity, .first_slot = first->value()};
}

std::optional<Pull> Puller::next_direct(TimePoint now, bool compares, bool fetches) {
  const auto reason = [&](const Replica& replica) -> std::optional<Pull::Kind> {
    if (replica.support == Replica::Support::silent) return Pull::Kind::check;
    if (replica.support != Replica::Support::yes) return std::nullopt;
    if (compares && replica.source.planned == Pull::Kind::comparison) return replica.source.planned;
    if (fetches && replica.is_wanted() && has_come(now, replica.fetch_at)) return Pull::Kind::fetch;
    return replica.source.planned == Pull::Kind::check ? replica.source.planned : std::nullopt;
  };
  // A joiner without UDP has many members to ask for the first time. They get every second turn.
  const auto rank = [&](MemberIndex member) {
    const Replica& replica = replicas_[member];
    const bool is_new = replica.support == Replica::Support::silent && replica.source.failures == 0;
    return std::pair{is_new && asked_silent_, replica.source.asked_at};
  };
  const auto is_due = [&](MemberIndex member) {
    return reason(replicas_[member]) && is_ready(now, member);
  };
  const auto best = peers_.select_one(Peers::live, is_due, Lowest{rank});
  const auto kind = best ? reason(replicas_[*best]) : std::nullopt;
  return best && kind ? std::optional{pull_from(now, *best, *kind)} : std::nullopt;
}

Pull Puller::pull_from(TimePoint now, MemberIndex member, Pull::Kind kind) {
  Pull pull{.kind = kind, .peer = table_[member].identity};
  if (kind == Pull::Kind::fetch) {
    pull.first_slot = member.value();
    return pull;
  }
  replicas_[member].source.planned.reset();
  pull.digest = replicas_.digest();
  if (kind == Pull::Kind::comparison) pull.last_sync = syncs_.on_comparison_started(now);
  return pull;
}

// A node whose timers run late pulls rarely, so that each pull covers more changes.
Duration Puller::pause(TimePoint now) const {
  return replicas_.load().is_high(now) ? overload_pause(context_.lateness) : Duration{0};
}

bool Puller::has_come(TimePoint now, TimePoint time) {
  if (time > now) due_ = std::min(due_, time);
  return time <= now;
}

bool Puller::is_asked(MemberIndex member) const {
  const std::string_view name = table_[member].identity->name();
  return std::ranges::find(running_, name, name_of_peer) != running_.end();
}

bool Puller::is_ready(TimePoint now, MemberIndex member) {
  const Replica& replica = replicas_[member];
  // Where TCP is dropped, each pull holds its slot until the timeout.
  const bool may_stall = replica.source.stalled || replica.support == Replica::Support::silent;
  if (may_stall && running_.size() >= limits::state_pulls_max / 2) return false;
  return !is_asked(member) && has_come(now, replica.source.retry_at);
}

std::optional<MemberIndex> Puller::choose(TimePoint now, bool prefers_working) {
  const auto rank = [&](MemberIndex member) {
    const PullSource& source = replicas_[member].source;
    return std::pair{prefers_working && source.failures > 0, source.asked_at};
  };
  const auto can_serve = [&](MemberIndex member) {
    return replicas_.is_capable_peer(member) && is_ready(now, member);
  };
  return peers_.select_one(Peers::live, can_serve, Lowest{rank});
}

// --- Running pulls

Pull* Puller::find(StreamId stream) {
  const auto found = std::ranges::find(running_, stream, &Pull::stream);
  return found == running_.end() ? nullptr : &*found;
}

wire::PullRequest Puller::request_of(Pull& pull) const {
  wire::PullRequest request{.sender = replicas_.sender(), .digest = replicas_.digest()};
  if (pull.kind == Pull::Kind::check) return request;
  const bool all = pull.kind == Pull::Kind::comparison;
  const std::uint32_t slots = replicas_.slots();
  const std::uint32_t count = all ? slots - pull.first_slot : slots;
  const std::size_t entries_max = all ? wire::pull_entries_max : fetch_entries_max;
  for (std::uint32_t i = 0; i < count && pull.listed.size() < entries_max; ++i) {
    const MemberIndex member{(pull.first_slot + i) % slots};
    const Replica& replica = replicas_[member];
    // Listing the members that have not responded yet gives a joiner everything in one pull.
    const bool wanted =
        member != context_.self && (replica.is_wanted() || replica.is_support_open());
    if (!replica.live || (!all && !wanted)) continue;
    pull.listed.push_back(member);
    request.entries.push_back(pull_entry_of(table_[member].identity->name(), replica));
    if (member == context_.self) request.entries.back().holds = wire::PullEntry::Holds::stamp;
  }
  return request;
}

Replica* Puller::peer_of(const Pull& pull) {
  const auto member = replicas_.find_peer({pull.peer->name(), pull.peer->endpoint()});
  return member ? &replicas_[*member] : nullptr;
}

Pull Puller::take(TimePoint now, StreamId stream) {
  const auto found = std::ranges::find(running_, stream, &Pull::stream);
  Pull pull = std::move(*found);
  running_.erase(found);
  want_any(now);
  return pull;
}

void Puller::cancel_pull_from(TimePoint now, MemberIndex member) {
  const auto found = std::ranges::find(running_, table_[member].identity->name(), name_of_peer);
  if (found == running_.end()) return;
  exchanges_.reset(found->stream);
  exchanges_.take(found->stream);
  if (take(now, found->stream).kind == Pull::Kind::comparison) syncs_.on_comparison_failed(now);
}

void Puller::back_off(const Pull& pull, PullSource& source) const {
  source.retry_at =
      pull.started + next_pull_backoff(source.failures, intervals(retry_intervals_max));
}

void Puller::on_response(TimePoint now, StreamId stream, const wire::PullResponse& response,
                         bool advanced) {
  const Pull pull = take(now, stream);
  for (const std::uint32_t index : response.stateless) {
    if (index < pull.listed.size()) replicas_[pull.listed[index]].reported_stateless = true;
  }
  if (pull.kind == Pull::Kind::comparison) on_comparison(now, pull, response.covered, advanced);
  const auto member = replicas_.find_peer({pull.peer->name(), pull.peer->endpoint()});
  if (!member) return;
  Replica& peer = replicas_[*member];
  peer.source.stalled = false;
  peer.source.errors = 0;
  if (pull.kind == Pull::Kind::fetch && !advanced && peer.is_wanted()) {
    return back_off(pull, peer.source);
  }
  peer.source.failures = 0;
  if (pull.kind == Pull::Kind::check) {
    on_digest(now, *member, response.status == wire::PullResponse::Status::same_digest);
  }
}

void Puller::on_comparison(TimePoint now, const Pull& pull, std::size_t covered, bool advanced) {
  covered = std::min(covered, pull.listed.size());
  const bool finished = covered == pull.listed.size() && covered < wire::pull_entries_max;
  if (!finished && covered == 0) return;
  syncs_.on_compared(now, pull.last_sync, finished);
  if (!finished) {
    return continued_.push_back({.kind = pull.kind,
                                 .peer = pull.peer,
                                 .first_slot = pull.listed[covered - 1].value() + 1,
                                 .last_sync = pull.last_sync,
                                 .digest = pull.digest});
  }
  if (Replica* const peer = peer_of(pull)) peer->source.compared = pull.digest;
  // Member lists can differ permanently, and then so do the digests.
  repeat_backoff_ = advanced
                        ? Duration{0}
                        : std::min(std::max(2 * repeat_backoff_, intervals(1)), repeat_backoff_max);
  repeat_at_ = now + repeat_backoff_;
}

void Puller::on_unsupported(TimePoint now, StreamId stream) {
  const Pull pull = take(now, stream);
  if (pull.kind == Pull::Kind::comparison) syncs_.on_comparison_failed(now);
  const auto member = replicas_.find_peer({pull.peer->name(), pull.peer->endpoint()});
  if (!member) return;
  Replica& replica = replicas_[*member];
  const std::uint64_t generation = pull.peer_stamp.generation;
  if (replica.announced.generation > generation) return;  // it has restarted again
  replicas_.announce(*member, {generation, wire::closed_version});
  replica.support = Replica::Support::no;
  replica.doubted = false;
  replica.source = {};
}

void Puller::on_failure(TimePoint now, StreamId stream, const Error& why) {
  context_.reporter.count(Counter::state_pulls_failed);
  const Pull pull = take(now, stream);
  syncs_.on_error(why);
  if (pull.kind == Pull::Kind::comparison) syncs_.on_comparison_failed(now);
  Replica* const peer = peer_of(pull);
  if (peer == nullptr) return;
  back_off(pull, peer->source);
  peer->source.stalled = now - pull.started > context_.config.ack_timeout;
  if (why.code != Errc::busy && peer->source.errors < UINT8_MAX) ++peer->source.errors;
}

}  // namespace gossipod::swim
