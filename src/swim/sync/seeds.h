// Seeds: schedules retries of seed addresses and queries to their sources (host names, lists). This
// continues after joining: if two halves of a cluster start separately, only a seed links them.
//
// Seeds that are the address of a live member are skipped. The others are tried
// - every few seconds while the node is alone, and for a minute after a join, a lost member or a
//   new address;
// - otherwise one per Config::reconnect_interval, while source queries back off.
// Members of a large cluster share this work, because one successful contact is enough.
//
// Threads: not thread-safe. Bounded: limits::seeds_tried_max.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "base/retry_timer.h"
#include "swim/members/node_view.h"

namespace gossipod::swim {

class Seeds : private NodeView {
 public:
  Seeds(Context& context, const MemberTable& table) : NodeView{context, table} {}

  // A join through this seed has started or ended.
  void on_join(TimePoint now, const Endpoint& seed);
  void on_end(TimePoint now, const Endpoint& seed, bool answered);
  // `all` is the sources' current list.
  void on_named(TimePoint now, std::span<const Endpoint> all);
  // Call after every input with the number of lost members.
  void watch(TimePoint now, std::size_t lost);

  // Returns the next seed to start a push-pull with. Call until it returns nullopt.
  [[nodiscard]] std::optional<Endpoint> poll(TimePoint now);
  // Returns true once each time the sources are due to be queried.
  [[nodiscard]] bool poll_sources();
  [[nodiscard]] TimePoint next_deadline() const;

 private:
  struct Seed {
    Endpoint endpoint;
    TimePoint free_at{};  // earliest time of the next attempt
    bool named = true;    // false if the sources stopped listing it
    bool due = false;
  };
  [[nodiscard]] bool alone() const;
  [[nodiscard]] bool is_fast(TimePoint now) const { return alone() || now < fast_until_; }
  [[nodiscard]] Duration interval(TimePoint now) const;
  [[nodiscard]] std::int64_t share() const;
  [[nodiscard]] bool has_member_at(const Endpoint& endpoint) const;
  [[nodiscard]] bool is_tried(TimePoint now, const Seed& seed) const;
  void hurry(TimePoint now);
  void begin_round(TimePoint now);
  void ask_sources(TimePoint now);

  std::vector<Seed> seeds_;
  std::size_t next_seed_ = 0;  // round-robin position
  RetryTimer timer_;
  TimePoint batch_at_ = never;  // start of the next batch
  std::size_t batch_ = 0;       // seeds tried in this batch
  TimePoint fast_until_ = TimePoint::min();

  bool sourced_ = false;  // there are sources to query
  bool asks_ = false;
  TimePoint ask_at_ = never;
  Duration ask_interval_{};  // before scaling by share()

  bool was_alone_ = true;
  std::size_t lost_ = 0;
};

}  // namespace gossipod::swim
