// Puller: decides when to pull maps over TCP, from whom, and which. A reason to ask a member stays
// until that member is asked, and the one that was asked longest ago goes first. So unreachable
// members delay a pull only by a bounded time.
#pragma once

#include <gossipod/error.h>
#include <gossipod/swim/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/token_bucket.h"
#include "swim/members/peer_selector.h"
#include "swim/state/publisher.h"
#include "swim/state/replicas.h"
#include "swim/state/sync_calls.h"
#include "swim/unicast/exchanges.h"

namespace gossipod::swim {

struct Pull {
  using Kind = PullKind;
  Kind kind = Kind::fetch;
  IdentityRef peer{};
  std::uint32_t first_slot = 0;  // the list of members starts here
  std::uint64_t last_sync = 0;   // a comparison serves the calls of sync_state() up to this one
  std::uint64_t digest = 0;      // the local one when a comparison began

  StreamId stream{};
  TimePoint started{};
  Stamp peer_stamp{};                 // announced for the peer at the start
  std::vector<MemberIndex> listed{};  // in the request
};

struct PullerParts : NodeView {
  Replicas& replicas_;
  Exchanges& exchanges_;
  Publisher& publisher_;
  SyncCalls& syncs_;
  StreamOwner& owner_;
};

class Puller : private PullerParts {
 public:
  Puller(const PullerParts& parts, TimePoint now);

  // --- Reasons to pull
  // Call when the replica may have become wanted. `delay` leaves time for an update in transit.
  void want(TimePoint now, MemberIndex member, Duration delay = {});
  void want_any(TimePoint now) { due_ = std::min(due_, now); }
  // The result of comparing digests with a member.
  void on_digest(TimePoint now, MemberIndex member, bool same);
  // Compares digests with the member over TCP.
  void check(TimePoint now, MemberIndex member) { plan(now, member, Pull::Kind::check); }
  // Ends the backoff of all members.
  void forget_failures();

  // --- Running pulls
  [[nodiscard]] Pull* find(StreamId stream);
  [[nodiscard]] wire::PullRequest request_of(Pull& pull) const;
  // Each ends the pull. `advanced` is true if the response changed a replica.
  void on_response(TimePoint now, StreamId stream, const wire::PullResponse& response,
                   bool advanced);
  void on_unsupported(TimePoint now, StreamId stream);
  void on_failure(TimePoint now, StreamId stream, const Error& why);
  // The member is live again. A pull from before it was gone may hang until its timeout.
  void cancel_pull_from(TimePoint now, MemberIndex member);

  // Starts the pulls that are due. Call after each input.
  void settle(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return std::min(due_, check_at_); }

 private:
  [[nodiscard]] Duration intervals(int count) const {
    return count * context_.config.probing_interval;
  }
  [[nodiscard]] Duration pause(TimePoint now) const;
  void plan(TimePoint now, MemberIndex member, Pull::Kind kind);
  [[nodiscard]] bool may_start(TimePoint now);
  void start(TimePoint now, Pull pull);

  // Each of these lowers `due_` to the time at which its result may change.
  [[nodiscard]] std::optional<Pull> next_pull(TimePoint now);
  [[nodiscard]] std::optional<Pull> next_detour(TimePoint now);
  [[nodiscard]] std::optional<Pull> next_direct(TimePoint now, bool compares, bool fetches);
  [[nodiscard]] bool has_come(TimePoint now, TimePoint time);
  [[nodiscard]] bool is_ready(TimePoint now, MemberIndex member);
  // The next other member with state in turn. `prefers_working` puts those that have failed last.
  [[nodiscard]] std::optional<MemberIndex> choose(TimePoint now, bool prefers_working);

  [[nodiscard]] Pull pull_from(TimePoint now, MemberIndex member, Pull::Kind kind);
  [[nodiscard]] bool is_asked(MemberIndex member) const;
  [[nodiscard]] Replica* peer_of(const Pull& pull);
  [[nodiscard]] Pull take(TimePoint now, StreamId stream);
  void back_off(const Pull& pull, PullSource& source) const;
  void on_comparison(TimePoint now, const Pull& pull, std::size_t covered, bool advanced);

  PeerSelector peers_{context_, table_};
  std::vector<Pull> running_;    // oldest first
  std::vector<Pull> continued_;  // comparisons whose response was truncated
  TimePoint due_ = never;
  TimePoint check_at_;
  TimePoint last_pull_ = TimePoint::min();  // other than a check
  TimePoint repeat_at_ = TimePoint::min();  // no comparison without news starts before this
  Duration repeat_backoff_{};
  bool asked_silent_ = false;  // with the last pull
  TokenBucket rate_{32, std::chrono::milliseconds{20}};
  TokenBucket late_fetches_{8, std::chrono::seconds{10}};  // a brief stall does not delay these
};

}  // namespace gossipod::swim
