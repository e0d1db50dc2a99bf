// Puller: decides when to pull maps over TCP, from whom, and which. There are three kinds of pull:
//
//   fetch       lists the maps that are known to be outdated, and goes to one of their owners
//   comparison  lists all members, after a digest differed or for sync_state()
//   check       carries only the digest, where pings cannot compare it
#pragma once

#include <gossipod/error.h>
#include <gossipod/swim/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "swim/context.h"
#include "swim/state/replicas.h"
#include "swim/sync/exchanges.h"
#include "swim/token_bucket.h"

namespace gossipod::swim {

struct Pull {
  enum class Kind : std::uint8_t { fetch, comparison, check };
  Kind kind = Kind::fetch;
  IdentityRef peer{};
  std::uint32_t first_slot = 0;      // the list of members starts here
  std::vector<OperationId> syncs{};  // the calls of sync_state() that wait for it
  std::uint32_t attempts = 0;        // earlier pulls that failed for these calls

  StreamId stream{};
  TimePoint started{};
  Stamp peer_stamp{};                 // announced for the peer at the start
  std::vector<MemberIndex> listed{};  // in the request
};

class Puller {
 public:
  Puller(Context& context, MemberTable& table, Replicas& replicas, Exchanges& exchanges,
         TimePoint now);

  // --- Reasons to pull
  // Call when the replica may have become wanted. `delay` leaves time for an update in transit.
  void want(TimePoint now, MemberIndex member, Duration delay = {});
  void want_any(TimePoint now) { due_ = std::min(due_, now); }
  // The result of comparing digests with a member.
  void on_digest(TimePoint now, MemberIndex member, bool same);
  // Compares digests with the member over TCP.
  void check(TimePoint now, MemberIndex member);
  void sync(TimePoint now, OperationId operation);

  // --- Running pulls
  [[nodiscard]] Pull* find(StreamId stream);
  [[nodiscard]] wire::PullRequest request_of(Pull& pull) const;
  // Each ends the pull. `advanced` is true if the response changed a replica.
  void on_response(TimePoint now, StreamId stream, const wire::PullResponse& response,
                   bool advanced);
  void on_unsupported(TimePoint now, StreamId stream);
  void on_failure(TimePoint now, StreamId stream, const Error& why);

  // Starts the pulls that are due. Call after each input.
  void settle(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return std::min(due_, check_at_); }

 private:
  [[nodiscard]] Duration check_interval() const { return 3 * context_.config.probing_interval; }
  [[nodiscard]] bool may_start(TimePoint now);
  [[nodiscard]] std::optional<Pull> next_pull(TimePoint now);
  [[nodiscard]] std::optional<Pull> next_sync(TimePoint now);
  [[nodiscard]] std::optional<Pull> next_planned_or_fetch(TimePoint now);
  [[nodiscard]] std::optional<Pull> next_fetch(TimePoint now);
  void schedule_check(TimePoint now);
  [[nodiscard]] bool is_asked(MemberIndex member) const;
  [[nodiscard]] bool has_slot_for(MemberIndex member) const;
  // A random other member with that support that can be asked now.
  [[nodiscard]] std::optional<MemberIndex> choose(Replica::Support support);
  [[nodiscard]] Pull take(TimePoint now, StreamId stream, bool failed = false);
  void retry_syncs(Pull& pull, const std::optional<Error>& outcome);

  Context& context_;
  MemberTable& table_;
  Replicas& replicas_;
  Exchanges& exchanges_;
  std::vector<Pull> running_;                  // oldest first
  std::vector<Pull> continued_;                // comparisons whose response was truncated
  std::optional<Pull> planned_;                // a comparison or a check
  Pull sync_{.kind = Pull::Kind::comparison};  // collects the calls for the next one
  TimePoint due_ = never;
  TimePoint check_at_;
  TimePoint last_pull_ = TimePoint::min();
  TimePoint compare_at_ = TimePoint::min();  // no comparison starts before this
  Duration backoff_{};
  TokenBucket rate_{32, std::chrono::milliseconds{20}};
  TokenBucket late_fetches_{8, std::chrono::seconds{10}};  // a brief stall does not delay these
};

}  // namespace gossipod::swim
