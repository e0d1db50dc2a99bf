// KeyManager: runs cluster-wide keyring operations as queries, one at a time. It turns incoming key
// queries into KeyOrders for the owner of the local keyring.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/secret.h"
#include "serf/context.h"
#include "serf/queries.h"

namespace gossipod::serf {

struct KeyOrder {
  KeyAction action = KeyAction::list;  // never force_use
  std::shared_ptr<const Secret> key;
  QueryId query = 0;
};

class KeyManager {
 public:
  using OnReport = std::function<void(Result<KeyReport>)>;

  KeyManager(Context& context, Queries& queries) : context_{context}, queries_{queries} {}

  void run(KeyAction action, std::shared_ptr<const Secret> key, OnReport done);

  void on_join() { had_join_ = true; }

  // Returns false if this is not a key query.
  bool take(const Event& query);
  [[nodiscard]] std::vector<KeyOrder> take_orders() { return std::exchange(orders_, {}); }
  // Reports the result of an order. For a list, `keys` holds the base64 keys, primary first.
  void answer(QueryId query, const Result<void>& outcome, std::span<const std::string> keys = {});

 private:
  struct Job {
    KeyAction action;
    std::shared_ptr<const Secret> key;
    OnReport done;
    int repeats_left = 2;
  };
  struct Round;

  void begin();
  void count(Round& round, const Reply& reply) const;
  void end(Round& round);
  void finish(Result<KeyReport> outcome);

  Context& context_;
  Queries& queries_;
  std::deque<Job> jobs_;  // the first one is running
  std::vector<KeyOrder> orders_;
  bool had_join_ = false;          // during the running query
  bool had_other_change_ = false;  // during the running query, from another member
};

}  // namespace gossipod::serf
