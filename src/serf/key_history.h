// KeyHistory: the key changes that may still be gossiped, with their results on this member. Gossip
// outlasts a command and has no order, so an old change could otherwise undo a later one.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "base/secret.h"
#include "serf/queries.h"

namespace gossipod::serf {

struct KeyOrder {
  KeyAction action = KeyAction::list;  // never force_use
  std::shared_ptr<const Secret> key;
  QueryId query = 0;
};

class KeyHistory {
 public:
  explicit KeyHistory(Context& context) : context_{context} {}

  void add(const KeyOrder& order, const IncomingQuery& query);
  // True if it would undo a later, successful change whose Lamport time is below `before`.
  [[nodiscard]] bool is_reversed(QueryId query, LamportTime before = UINT64_MAX) const;
  // Ends the gossip of obsolete changes, and appends to `retries` those that were refused because
  // they came early. Returns false if this is the result of a retry.
  bool on_result(QueryId query, const Result<void>& result, std::vector<KeyOrder>& retries);
  [[nodiscard]] bool own_change_holds() const { return own_change_ != 0; }

 private:
  enum class Outcome : std::uint8_t { pending, applied, refused, reversed, not_stored };
  struct Change : KeyOrder, IncomingQuery {
    Outcome outcome = Outcome::pending;
  };

  [[nodiscard]] bool outranks(const Change& applied, const Change& other) const;
  // True if it would have succeeded, had the changes of its source arrived in order.
  [[nodiscard]] bool came_early(const Change& refused) const;
  void end_gossip(const Change& change);

  Context& context_;
  std::map<QueryId, Change> changes_;
  QueryId own_change_ = 0;  // the latest one, until another change undoes it
};

}  // namespace gossipod::serf
