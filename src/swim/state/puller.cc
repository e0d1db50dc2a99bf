#include "swim/state/puller.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <utility>

#include "swim/state/reader_pace.h"
#include "swim/state/records.h"

namespace gossipod::swim {
namespace {

constexpr Duration pull_retry_min = std::chrono::milliseconds{50};
constexpr Duration pull_backoff_max = std::chrono::seconds{30};
constexpr std::size_t fetch_entries_max = 1024;
constexpr std::uint32_t sync_attempts_max = 3;

}  // namespace

Puller::Puller(Context& context, MemberTable& table, Replicas& replicas, Exchanges& exchanges,
               TimePoint now)
    : context_{context},
      table_{table},
      replicas_{replicas},
      exchanges_{exchanges},
      check_at_{now + check_interval()} {}

// --- Reasons to pull

void Puller::want(TimePoint now, MemberIndex member, Duration delay) {
  Replica& replica = replicas_[member];
  if (!replica.is_wanted()) return;
  if (replica.fetches == 0) {
    const bool waits = replica.fetch_at != TimePoint{};
    replica.fetch_at = waits ? std::min(replica.fetch_at, now + delay) : now + delay;
  }
  due_ = std::min(due_, std::max(now, replica.fetch_at));
}

void Puller::on_digest(TimePoint now, MemberIndex member, bool same) {
  check_at_ = now + check_interval();
  if (same) {
    backoff_ = {};
    compare_at_ = std::min(compare_at_, now + context_.config.probing_interval / 2);
  } else if (compare_at_ <= now) {
    compare_at_ = now + context_.config.probing_interval / 2;
    planned_ = {.kind = Pull::Kind::comparison, .peer = table_[member].identity};
    want_any(now);
  }
}

void Puller::sync(TimePoint now, OperationId operation) {
  sync_.syncs.push_back(operation);
  want_any(now);
}

void Puller::check(TimePoint now, MemberIndex member) {
  if (planned_ || is_asked(member)) return;
  planned_ = {.kind = Pull::Kind::check, .peer = table_[member].identity};
  want_any(now);
}

// Most probes go to members without the feature.
void Puller::schedule_check(TimePoint now) {
  check_at_ = now + check_interval();
  if (const auto member = choose(Replica::Support::yes)) check(now, *member);
}

// --- Starting pulls

void Puller::settle(TimePoint now) {
  if (check_at_ <= now) schedule_check(now);
  while (due_ <= now) {
    due_ = never;
    auto pull = may_start(now) ? next_pull(now) : std::nullopt;
    if (!pull) return;
    due_ = now;
    const auto member = replicas_.find_peer({pull->peer->name(), pull->peer->endpoint()});
    if (!member) {
      retry_syncs(*pull, Error{Errc::connection_failed, {}, "the member that was asked is gone"});
      continue;
    }
    rate_.spend(now);
    context_.reporter.count(Counter::state_pulls);
    pull->started = last_pull_ = now;
    pull->peer_stamp = replicas_[*member].announced;
    pull->stream = exchanges_.open(
        now + context_.config.stream_timeout,
        {.kind = Exchange::Kind::state, .to = pull->peer->endpoint(), .peer = pull->peer});
    running_.push_back(*std::move(pull));
  }
}

// Concurrent pulls would transfer the same maps, so another one starts only if the last is slow.
bool Puller::may_start(TimePoint now) {
  if (running_.size() == limits::state_pulls_max) return false;
  if (!running_.empty()) {
    const Duration patience = context_.config.ack_timeout / 4 * (1 << running_.size());
    due_ = running_.back().started + patience;
    if (due_ > now) return false;
  }
  due_ = rate_.covers(now) ? never : now + pull_retry_min / 2;
  return due_ == never;
}

std::optional<Pull> Puller::next_pull(TimePoint now) {
  if (!continued_.empty()) {
    Pull pull = std::move(continued_.back());
    continued_.pop_back();
    return pull;
  }
  if (auto pull = next_sync(now)) return pull;
  if (context_.leaving) return std::nullopt;
  // A node whose timers run late pulls rarely, so that each pull covers more changes.
  const TimePoint resume_at = last_pull_ + overload_pause(context_.lateness);
  if (resume_at <= now) return next_planned_or_fetch(now);
  due_ = std::min({due_, resume_at, now + 2 * pull_retry_min});
  auto fetch = late_fetches_.covers(now) ? next_fetch(now) : std::nullopt;
  if (fetch) late_fetches_.spend(now);
  return fetch;
}

std::optional<Pull> Puller::next_sync(TimePoint now) {
  if (sync_.syncs.empty()) return std::nullopt;
  auto member = choose(Replica::Support::yes);
  if (!member && !context_.leaving && choose(Replica::Support::unknown)) {
    due_ = now + pull_retry_min / 10;  // the greetings are still under way
    return std::nullopt;
  }
  if (!member && !running_.empty()) return std::nullopt;
  if (!member) member = choose(Replica::Support::silent);
  Pull pull = std::exchange(sync_, {.kind = Pull::Kind::comparison});
  if (member) {
    pull.peer = table_[*member].identity;
    return pull;
  }
  for (const OperationId operation : pull.syncs) context_.done(operation);
  return std::nullopt;
}

// Comparisons come first, but slow ones must not keep fetches from starting.
std::optional<Pull> Puller::next_planned_or_fetch(TimePoint now) {
  const auto peer = planned_ ? replicas_.find_live(planned_->peer->name()) : std::nullopt;
  if (!peer || !has_slot_for(*peer)) planned_.reset();
  const bool compares = std::ranges::any_of(
      running_, [](const Pull& pull) { return pull.kind != Pull::Kind::fetch; });
  if (!planned_ || compares) {
    if (auto fetch = next_fetch(now)) return fetch;
  }
  return std::exchange(planned_, std::nullopt);
}

std::optional<Pull> Puller::next_fetch(TimePoint now) {
  const std::uint32_t slots = replicas_.slots();
  const std::uint32_t offset = context_.rng.below(slots);
  for (std::uint32_t i = 0; i < slots; ++i) {
    const MemberIndex member{(offset + i) % slots};
    Replica& replica = replicas_[member];
    if (member == context_.self || !replica.is_wanted()) continue;
    if (replica.fetch_at <= now) {
      // The owner may be unreachable or overloaded, so every second attempt asks another member.
      std::optional<MemberIndex> source;
      if (replica.fetches % 2 == 1 || is_asked(member)) source = choose(Replica::Support::yes);
      if (!source && !is_asked(member)) {
        if (!has_slot_for(member)) continue;  // until a pull ends
        source = member;
      }
      const Duration backoff = pull_retry_min * (1 << std::min(replica.fetches++, 10U));
      replica.fetch_at = now + std::min(backoff, pull_backoff_max);
      if (source) return Pull{.peer = table_[*source].identity, .first_slot = member.value()};
    }
    due_ = std::min(due_, replica.fetch_at);
  }
  return std::nullopt;
}

bool Puller::is_asked(MemberIndex member) const {
  const std::string_view name = table_[member].identity->name();
  return std::ranges::any_of(running_, [&](const Pull& pull) { return pull.peer->name() == name; });
}

// Where TCP is dropped, each pull holds its slot until the timeout.
bool Puller::has_slot_for(MemberIndex member) const {
  return !replicas_[member].stalled || running_.size() < limits::state_pulls_max / 2;
}

std::optional<MemberIndex> Puller::choose(Replica::Support support) {
  std::optional<MemberIndex> chosen;
  std::uint32_t candidates = 0;
  for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
    const MemberIndex member{slot};
    if (member == context_.self || replicas_[member].support != support) continue;
    if (is_asked(member) || !has_slot_for(member)) continue;
    if (context_.rng.below(++candidates) == 0) chosen = member;
  }
  return chosen;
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
    const bool wanted = member != context_.self &&
                        (replica.is_wanted() || replica.support == Replica::Support::unknown);
    if (!replica.live || (!all && !wanted)) continue;
    pull.listed.push_back(member);
    request.entries.push_back(pull_entry_of(table_[member].identity->name(), replica));
    if (member == context_.self) request.entries.back().holds = wire::PullEntry::Holds::stamp;
  }
  return request;
}

Pull Puller::take(TimePoint now, StreamId stream, bool failed) {
  const auto found = std::ranges::find(running_, stream, &Pull::stream);
  Pull pull = std::move(*found);
  running_.erase(found);
  exchanges_.end(now, stream);
  if (const auto member = replicas_.find_live(pull.peer->name())) {
    replicas_[*member].stalled = failed && now - pull.started > context_.config.ack_timeout;
  }
  want_any(now);
  return pull;
}

void Puller::on_response(TimePoint now, StreamId stream, const wire::PullResponse& response,
                         bool advanced) {
  Pull pull = take(now, stream);
  if (pull.kind == Pull::Kind::check) {
    const bool same = response.status == wire::PullResponse::Status::same_digest;
    if (const auto member = replicas_.find_live(pull.peer->name())) on_digest(now, *member, same);
  }
  if (pull.kind != Pull::Kind::comparison) return;
  const std::size_t covered = std::min<std::size_t>(response.covered, pull.listed.size());
  if (covered > 0 && (covered < pull.listed.size() || covered == wire::pull_entries_max)) {
    return continued_.push_back({.kind = pull.kind,
                                 .peer = pull.peer,
                                 .first_slot = pull.listed[covered - 1].value() + 1,
                                 .syncs = std::move(pull.syncs)});
  }
  for (const OperationId operation : pull.syncs) context_.done(operation);
  if (!pull.syncs.empty()) return;
  // Member lists can differ permanently, and then so do the digests.
  backoff_ = advanced ? Duration{0}
                      : std::min(std::max(2 * backoff_, context_.config.probing_interval),
                                 pull_backoff_max);
  compare_at_ = std::max(compare_at_, now + backoff_);
}

void Puller::on_unsupported(TimePoint now, StreamId stream) {
  Pull pull = take(now, stream);
  retry_syncs(pull, std::nullopt);
  const auto member = replicas_.find_peer({pull.peer->name(), pull.peer->endpoint()});
  if (!member) return;
  Replica& replica = replicas_[*member];
  const std::uint64_t generation = pull.peer_stamp.generation;
  if (replica.announced.generation > generation) return;  // it has restarted again
  replicas_.announce(*member, {generation, wire::closed_version});
  replica.support = Replica::Support::no;
  replica.doubted = false;
}

void Puller::on_failure(TimePoint now, StreamId stream, const Error& why) {
  context_.reporter.count(Counter::state_pulls_failed);
  Pull pull = take(now, stream, /*failed=*/true);
  retry_syncs(pull, why);
}

void Puller::retry_syncs(Pull& pull, const std::optional<Error>& outcome) {
  if (pull.syncs.empty()) return;
  const bool tries_again = pull.attempts + 1 < sync_attempts_max ||
                           (!outcome && choose(Replica::Support::yes).has_value());
  if (tries_again) {
    sync_.attempts = pull.attempts + 1;
    sync_.syncs.insert(sync_.syncs.end(), pull.syncs.begin(), pull.syncs.end());
    return;
  }
  for (const OperationId operation : pull.syncs) context_.done(operation, outcome);
}

}  // namespace gossipod::swim
