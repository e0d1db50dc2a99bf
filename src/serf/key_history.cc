#include "serf/key_history.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <tuple>

#include "serf/codec.h"

namespace gossipod::serf {
namespace {

bool have_same_key(const KeyOrder& a, const KeyOrder& b) {
  return std::ranges::equal(a.key->bytes(), b.key->bytes());
}

bool reverses(const KeyOrder& later, const KeyOrder& earlier) {
  if (std::tie(later.ltime, later.source) <= std::tie(earlier.ltime, earlier.source)) return false;
  if (later.action == earlier.action)
    return later.action == KeyAction::use && !have_same_key(later, earlier);
  const bool removes = later.action == KeyAction::remove || earlier.action == KeyAction::remove;
  return removes && have_same_key(later, earlier);
}

// A key must be installed before it is used, and another must be used before it is removed.
bool enables(const KeyOrder& change, const KeyOrder& refused) {
  if (have_same_key(change, refused))
    return change.action == KeyAction::install && refused.action == KeyAction::use;
  return change.action == KeyAction::use && refused.action == KeyAction::remove;
}

}  // namespace

void KeyHistory::add(const KeyOrder& order, Duration timeout) {
  if (changes_.size() >= limits::serf_key_changes_max) changes_.erase(changes_.begin());
  changes_[order.query] = {order};
  context_.call_in(timeout, [this, id = order.query] { changes_.erase(id); });
}

bool KeyHistory::is_reversed(const KeyOrder& order, LamportTime before) const {
  return std::ranges::any_of(changes_, [&](const auto& one) {
    const Change& later = one.second;
    return later.outcome == Outcome::applied && later.ltime < before && reverses(later, order);
  });
}

bool KeyHistory::came_early(const Change& refused) const {
  return std::ranges::any_of(changes_, [&](const auto& one) {
    const Change& earlier = one.second;
    return (earlier.outcome == Outcome::applied || earlier.outcome == Outcome::reversed) &&
           earlier.source == refused.source && earlier.ltime < refused.ltime &&
           enables(earlier, refused) && !is_reversed(earlier, refused.ltime);
  });
}

bool KeyHistory::on_result(QueryId query, const Result<void>& result,
                           std::vector<KeyOrder>& retries) {
  const auto found = changes_.find(query);
  if (found == changes_.end()) return true;
  Change& change = found->second;
  const bool is_first = change.outcome == Outcome::pending;
  if (!result && !is_reversed(change)) {
    const Errc code = result.error().code;
    const bool refused = code == Errc::key_absent || code == Errc::key_in_use;
    change.outcome = refused ? Outcome::refused : Outcome::not_stored;
    return is_first;
  }
  change.outcome = result ? Outcome::applied : Outcome::reversed;
  if (!result) end_gossip(change);
  for (const auto& [id, other] : changes_) {
    const bool enabled = other.outcome == Outcome::refused && enables(change, other);
    if (enabled && came_early(other)) {
      retries.push_back(other);
    } else if (result && other.ltime <= change.ltime && (enabled || reverses(change, other))) {
      end_gossip(other);
    }
  }
  return is_first;
}

void KeyHistory::end_gossip(const Change& change) {
  context_.internal_queue.remove_if([&](Bytes message) {
    const auto query = decode<Query>(message);
    return query && query->ltime == change.ltime && query->source == change.source;
  });
}

}  // namespace gossipod::serf
