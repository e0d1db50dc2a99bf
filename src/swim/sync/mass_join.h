// MassJoin: fetches the members that join together with this node, at the times that CatchUp sets.
// Between nodes that support it, the seed sends only the members that it has added since its last
// response, and any other member sends none if the digests match.
#pragma once

#include <optional>
#include "swim/claims/claims.h"
#include "swim/members/peer_selector.h"
#include "swim/sync/catch_up.h"
#include "swim/sync/name_check.h"

namespace gossipod::swim {

// Whether the cluster is still forming. That is the case while every member has just
// joined through the same seed and supports incremental push-pulls. Each member then fetches the
// newcomers from that seed (see CatchUp), so a mass join needs no gossip about them.
class Formation {
 public:
  // `level` is wire::SyncFields::level of a push-pull that was merged.
  void on_push_pull(std::uint8_t level) {
    if (level != forming_level) return end();
    if (state_ == State::unknown) state_ = State::forming;
  }
  void end() { state_ = State::formed; }

  [[nodiscard]] bool is_forming() const { return state_ == State::forming; }
  // The value to send as wire::SyncFields::level.
  [[nodiscard]] std::uint8_t level() const {
    return state_ == State::formed ? formed_level : forming_level;
  }

 private:
  static constexpr std::uint8_t formed_level = 1;
  static constexpr std::uint8_t forming_level = 2;
  enum class State : std::uint8_t { unknown, forming, formed };
  State state_ = State::unknown;
};

struct MassJoinParts : NodeView {
  Claims& claims_;
  const Comparison& comparison_;
  const NameCheck& names_;
  JoinPhase& phase_;
};

class MassJoin : private MassJoinParts {
 public:
  explicit MassJoin(const MassJoinParts& parts) : MassJoinParts{parts} {}

  struct Range {  // of positions in the member table
    std::uint32_t first = 0;
    std::uint32_t end = 0;
  };
  struct Increment {
    std::uint32_t first = 0;  // the request lists the local members from this position on
    Range omitted;
    std::uint32_t since = 0;  // wire::SyncFields::since
  };

  void on_join(TimePoint now) { catch_up_.on_join(now); }
  // Updates the JoinPhase. Call after each input.
  void watch(TimePoint now);
  // Returns the request that is due, if any.
  [[nodiscard]] std::optional<PushPullRequest> poll(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return catch_up_.next_deadline(); }
  // Call when an incremental request is written.
  [[nodiscard]] Increment begin_increment() {
    source_sending_ = static_cast<std::uint32_t>(table_.slots());
    return {source_sent_, from_source_, source_next_};
  }
  void on_unanswered(TimePoint now, bool source_refused);
  [[nodiscard]] std::uint8_t level() const { return formation_.level(); }

  // These surround the merge of a message. `ours` is the request that it answers, or null.
  struct Merge {
    bool alone = false;     // this node knew no member, and learns of many
    bool withheld = false;  // the new members are not gossiped
    std::uint64_t learned_before = 0;
    std::uint32_t places_before = 0;
  };
  [[nodiscard]] Merge begin_merge(TimePoint now, const wire::PushPull& remote,
                                  const PushPullRequest* ours);
  void end_merge(TimePoint now, const wire::PushPull& remote, const PushPullRequest* ours,
                 const Merge& merge);

 private:
  static constexpr std::size_t forwarded_max = 32;                    // members of a first response
  static constexpr Duration join_gap_max = std::chrono::seconds{10};  // within one mass join

  void remind();
  // Remembers where the member list of a seed ended.
  void note_source(const wire::PushPull& remote);
  void lose_source();
  void continue_catch_up(TimePoint now, const PushPullRequest& ours, const wire::PushPull& remote);

  CatchUp catch_up_{context_.rng};
  Formation formation_;
  TimePoint joined_by_at_ = TimePoint::min();  // when the last join request was merged
  IdentityRef source_;                // the latest seed that supports incremental push-pulls
  std::uint32_t source_next_ = 0;     // where its member list ended
  std::uint32_t source_sent_ = 0;     // where ours ended at the last request that it answered
  std::uint32_t source_sending_ = 0;  // the same for the request in progress
  Range from_source_;                 // the members that its last response added
  std::uint64_t learned_seen_ = 0;    // of Claims::learned()
  TimePoint learned_at_ = TimePoint::min();
  bool had_mass_start_ = false;
  std::uint32_t unexplained_seen_ = 0;  // of Comparison::unexplained()
  std::uint64_t taught_ = 0;            // learned by answers to our own questions
  PeerSelector peers_{context_, table_};
};

}  // namespace gossipod::swim
