// Join: one call of join(). Contacts all seeds with bounded concurrency and records each result.
//
// Every address of a host name is contacted; otherwise two halves of a starting cluster could each
// find only themselves. A seed succeeds as soon as one of its addresses responds. Its remaining
// addresses, and seeds still silent after the grace period, are contacted in the background. An
// address that closes connections is retried without delaying any other.
//
// Threads: start() runs on the event loop; otherwise as for Pending. After a timeout or a
// cancellation it starts no further attempts and reports the results so far.
#pragma once

#include <gossipod/join.h>

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "cluster/join/addresses.h"
#include "cluster/loop/timers.h"
#include "cluster/pending.h"

namespace gossipod::cluster {

class Join final : public Pending<JoinReport> {
 public:
  // Fails immediately if no seed is valid or options.at_once is 0.
  Join(std::vector<Seed> seeds, const JoinOptions& options, Done done = {});
  void start(Engine& engine, Timers& timers, Addresses& addresses);

 private:
  struct Row {
    Seed seed;                     // never changes
    std::size_t attempts = 0;      // queued or running; event loop only
    bool settled = false;          // the result is final
    std::optional<Error> error;    // accumulates over the seed's addresses until settled
    std::optional<Error> delayed;  // why an attempt is being retried
    std::size_t closed = 0;        // attempts that retry a closed connection; event loop only
    bool has_self = false;         // one of its addresses is this node
    bool has_others = false;       // one of its addresses is not
    // `is_self`: the address is this node's, or leads back to it through NAT or a load balancer.
    void settle(std::optional<Error> what, bool is_self = false);
    void give_up(Errc code, std::string text);
  };
  // An address to contact or, if `where` is empty, a host name to resolve.
  struct Attempt {
    std::size_t row = 0;
    std::optional<Endpoint> where;
  };

  void start_attempts();
  void contact(std::size_t index, const Endpoint& where);
  void resolve(std::size_t index);
  void on_result(std::size_t index, std::optional<Error> error, bool is_self = false);
  void mark_self(std::size_t index);
  [[nodiscard]] std::optional<Result<JoinReport>> outcome_if_decided();
  [[nodiscard]] Result<JoinReport> outcome_so_far();
  [[nodiscard]] Result<JoinReport> unfinished(Errc reason) override;
  [[nodiscard]] Result<JoinReport> outcome() const;
  [[nodiscard]] Error all_errors(Errc code) const;
  void wait_for_others();

  std::vector<Row> rows_;  // guarded by Pending's lock
  const std::size_t at_once_;
  const Duration grace_;
  // Event loop only.
  Engine* engine_ = nullptr;
  Timers* timers_ = nullptr;
  Addresses* addresses_ = nullptr;
  std::deque<Attempt> waiting_;
  std::size_t running_ = 0;
  std::size_t successes_ = 0;
  bool starting_ = false;
};

}  // namespace gossipod::cluster
