// KeyManager: changes the keys of all members by queries, one change after another; and hands what
// others ask of our keys to whoever has them.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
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

  // False: it is not about keys.
  bool take(const Event& query);
  [[nodiscard]] std::vector<KeyOrder> take_orders() { return std::exchange(orders_, {}); }
  // What came of an order. `keys`: for a list; base64, the primary first.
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
  void end(Round& round);
  void finish(Result<KeyReport> outcome);

  Context& context_;
  Queries& queries_;
  std::deque<Job> jobs_;  // the first one runs
  std::vector<KeyOrder> orders_;
};

}  // namespace gossipod::serf
