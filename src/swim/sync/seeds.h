// Seeds: the addresses that were named to join, when they are tried again, and when whoever named
// them (a host's name, a list) is asked anew. Not only by whoever is alone: two halves of a group
// that started apart are both content, and only a seed of the one leads to the other.
//
// A seed at which a member lives costs nothing. The others are tried
//   every few seconds while we are alone, and for a minute after something changed: we joined,
//     somebody was lost, a new address was named;
//   later one in turn each Config::reconnect_interval, and the sources are asked ever more seldom.
// Who are many share the work: one who finds the others is enough.
//
// Threads: none. Bounded: limits::seeds_tried_max.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "swim/context.h"
#include "swim/members/member_table.h"

namespace gossipod::swim {

class Seeds {
 public:
  Seeds(Context& context, MemberTable& table) : context_{context}, table_{table} {}

  // Somebody is asked to let us join; it is over.
  void on_join(TimePoint now, const Endpoint& seed);
  void on_end(TimePoint now, const Endpoint& seed, bool answered);
  // All that the sources name now.
  void on_named(TimePoint now, std::span<const Endpoint> all);
  // After an input, with the number of members that are looked for.
  void watch(TimePoint now, std::size_t lost);

  // With whom to compare everything now; until there is nobody.
  [[nodiscard]] std::optional<Endpoint> poll(TimePoint now);
  // True: the sources are to be asked. Once for each time.
  [[nodiscard]] bool poll_sources();
  [[nodiscard]] TimePoint next_deadline() const;

 private:
  struct Seed {
    Endpoint endpoint;
    TimePoint free_at{};  // is being asked, or has answered not long ago
    bool named = true;    // else it was, once: no news if it is again
    bool due = false;
  };
  [[nodiscard]] bool alone() const;
  [[nodiscard]] bool hurried(TimePoint now) const { return alone() || now < calm_at_; }
  [[nodiscard]] Duration interval(TimePoint now) const;
  [[nodiscard]] std::int64_t share() const;
  [[nodiscard]] bool lives_at(const Endpoint& endpoint) const;
  [[nodiscard]] bool is_tried(TimePoint now, const Seed& seed) const;
  void hurry(TimePoint now);
  void wake(TimePoint now);
  void begin_round(TimePoint now);
  void ask_sources(TimePoint now);

  Context& context_;
  MemberTable& table_;
  std::vector<Seed> seeds_;
  std::size_t next_seed_ = 0;  // whose turn it is
  TimePoint round_at_ = never;
  TimePoint batch_at_ = never;  // when the next ones that are due may be asked
  std::size_t batch_ = 0;       // how many were, in this one
  TimePoint calm_at_ = TimePoint::min();

  bool sourced_ = false;  // there are sources to ask
  bool asks_ = false;
  TimePoint ask_at_ = never;
  Duration ask_interval_{};  // before it is shared

  bool was_alone_ = true;
  std::size_t lost_ = 0;
};

}  // namespace gossipod::swim
