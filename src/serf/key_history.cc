// Changes count in the order of their arrival, with three exceptions, in which a member refuses the
// losing change with "conflicts with a concurrent key change":
// * A member's query clock can jump past queries that arrive later, as at a join. For one query
//   timeout, it therefore refuses a change with a lower Lamport time than a conflicting one that it
//   has applied. If it has already received another query with that lower time, it accepts the
//   change, which is then probably new.
// * If a member changes a key just before its first join, it refuses the cluster's conflicting
//   changes from before that join, because the others normally receive its change last. They can
//   still refuse it by these rules, or ignore it if they have run hundreds of queries more.
// * If two `use` changes with equal times arrive within one `gossip_interval`, the greater source
//   name wins.
#include "serf/key_history.h"

#include <gossipod/limits.h>

#include <algorithm>

#include "serf/codec.h"

namespace gossipod::serf {
namespace {

bool have_same_key(const KeyOrder& a, const KeyOrder& b) {
  return std::ranges::equal(a.key->bytes(), b.key->bytes());
}

bool contradicts(const KeyOrder& a, const KeyOrder& b) {
  if (a.action == b.action) return a.action == KeyAction::use && !have_same_key(a, b);
  return (a.action == KeyAction::remove || b.action == KeyAction::remove) && have_same_key(a, b);
}

// A key must be installed before it is used, and another must be used before it is removed.
bool enables(const KeyOrder& change, const KeyOrder& refused) {
  if (have_same_key(change, refused))
    return change.action == KeyAction::install && refused.action == KeyAction::use;
  return change.action == KeyAction::use && refused.action == KeyAction::remove;
}

}  // namespace

void KeyHistory::add(const KeyOrder& order, const IncomingQuery& query) {
  if (changes_.size() >= limits::serf_key_changes_max) changes_.erase(changes_.begin());
  changes_[order.query] = {order, query};
  if (query.is_local) own_change_ = order.query;
  context_.call_in(query.deadline - context_.now, [this, id = order.query] { changes_.erase(id); });
}

bool KeyHistory::outranks(const Change& applied, const Change& other) const {
  if (applied.is_local && applied.precedes_join && other.precedes_join) return !other.is_local;
  if (applied.ltime != other.ltime) return other.may_be_late && applied.ltime > other.ltime;
  return applied.action == other.action && applied.source > other.source &&
         other.deadline - applied.deadline < context_.config.gossip_interval;
}

bool KeyHistory::is_reversed(QueryId query, LamportTime before) const {
  const auto found = changes_.find(query);
  return found != changes_.end() && std::ranges::any_of(changes_, [&](const auto& one) {
           const Change& later = one.second;
           return later.outcome == Outcome::applied && later.ltime < before &&
                  contradicts(later, found->second) && outranks(later, found->second);
         });
}

bool KeyHistory::came_early(const Change& refused) const {
  return std::ranges::any_of(changes_, [&](const auto& one) {
    const Change& earlier = one.second;
    return (earlier.outcome == Outcome::applied || earlier.outcome == Outcome::reversed) &&
           earlier.source == refused.source && earlier.ltime < refused.ltime &&
           enables(earlier, refused) && !is_reversed(earlier.query, refused.ltime);
  });
}

bool KeyHistory::on_result(QueryId query, const Result<void>& result,
                           std::vector<KeyOrder>& retries) {
  const auto found = changes_.find(query);
  if (found == changes_.end()) return true;
  Change& change = found->second;
  const bool is_first = change.outcome == Outcome::pending;
  if (!result && !is_reversed(query)) {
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
    } else if (result && (enabled || contradicts(change, other)) &&
               (other.outcome == Outcome::applied || (id < query && other.ltime <= change.ltime))) {
      end_gossip(other);
      if (id == own_change_) own_change_ = 0;
    }
  }
  return is_first;
}

void KeyHistory::end_gossip(const Change& change) {
  context_.internal_queue.remove_if([&](Bytes message) {
    const auto query = decode<Query>(message);
    return query && query->ltime == change.ltime && query->id == change.id;
  });
}

}  // namespace gossipod::serf
