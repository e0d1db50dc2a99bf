// KeyManager: runs cluster-wide keyring operations as queries, one at a time. It turns incoming key
// queries into KeyOrders for the owner of the local keyring.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "serf/key_audience.h"
#include "serf/key_history.h"
#include "serf/queries.h"
#include "serf/roster.h"

namespace gossipod::serf {

class KeyManager {
 public:
  using OnReport = std::function<void(Result<KeyReport>)>;

  KeyManager(Context& context, const Roster& roster, Queries& queries)
      : context_{context}, roster_{roster}, queries_{queries} {}

  void run(KeyAction action, std::shared_ptr<const Secret> key, OnReport done);
  [[nodiscard]] KeyAudience& audience() { return audience_; }

  // Call this at the start, and after each change of the local keyring.
  void set_key_count(std::size_t count) {
    rotates_since_ = count > 1 ? std::min(rotates_since_, context_.now) : never;
  }

  // Returns false if this is not a key query.
  bool take(const Event& query);
  [[nodiscard]] std::vector<KeyOrder> take_orders() { return std::exchange(orders_, {}); }
  [[nodiscard]] const KeyHistory& history() const { return history_; }
  // Reports the result of an order. For a list, `keys` holds the base64 keys, primary first.
  void answer(QueryId query, const Result<void>& outcome, std::span<const std::string> keys = {});

 private:
  struct Job {
    KeyAction action;
    std::shared_ptr<const Secret> key;
    OnReport done;
  };
  struct Round;

  [[nodiscard]] std::set<std::string> failed_members() const;
  // The failed members, and after an empty name, those that have left during a rotation.
  [[nodiscard]] std::vector<std::string> absent_names() const;
  void begin();
  void repeat_to(const swim::Identity& newcomer);
  void count(const Reply& reply);
  void end_if_complete();
  void end();
  void finish(Result<KeyReport> outcome);

  Context& context_;
  const Roster& roster_;
  Queries& queries_;
  std::deque<Job> jobs_;          // the first one is running
  std::shared_ptr<Round> round_;  // null while no query is running
  KeyAudience audience_{context_, [this](const swim::Identity& who) { repeat_to(who); }};
  std::vector<KeyOrder> orders_;
  KeyHistory history_{context_};
  TimePoint rotates_since_ = never;  // when the keyring got a second key
};

}  // namespace gossipod::serf
