// KeyManager: runs cluster-wide keyring operations as queries, one at a time. It turns incoming key
// queries into KeyOrders for the owner of the local keyring.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "serf/key_history.h"
#include "serf/queries.h"

namespace gossipod::serf {

class KeyManager {
 public:
  using OnReport = std::function<void(Result<KeyReport>)>;

  KeyManager(Context& context, Queries& queries) : context_{context}, queries_{queries} {}

  void run(KeyAction action, std::shared_ptr<const Secret> key, OnReport done);
  // Includes a new member in the running operation.
  void on_join(const swim::Identity& who);
  // A member that returns is listed as gone until it refutes that. The signs of a return are a join
  // that adds no member, a record of the earlier process that overrides the join, and the intent.
  void expect_return();
  void on_join_intent(const std::string& name);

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

  void begin();
  void count(Round& round, const Reply& reply) const;
  void end_if_complete();
  void end();
  [[nodiscard]] const swim::Identity* find_left(std::string_view name) const;
  void finish(Result<KeyReport> outcome);

  Context& context_;
  Queries& queries_;
  std::deque<Job> jobs_;                          // the first one is running
  std::shared_ptr<Round> round_;                  // null while no query is running
  std::set<std::string, std::less<>> returning_;  // left members that have announced a join
  TimePoint expects_return_until_ = TimePoint::min();
  std::vector<KeyOrder> orders_;
  KeyHistory history_{context_};
};

}  // namespace gossipod::serf
