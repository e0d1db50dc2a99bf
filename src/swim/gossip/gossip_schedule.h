// GossipSchedule: the gossip tick: for claims that no ping happens to carry. What we have just
// learned leaves at once, to a few, unless much is learned: then the tick packs it into fewer
// packets.
#pragma once

#include <optional>
#include <vector>
#include "base/token_bucket.h"
#include "swim/gossip/piggyback.h"
#include "swim/members/peer_selector.h"

namespace gossipod::swim {

struct GossipScheduleParts : NodeView {
  Dissemination& dissemination_;
  const Comparison& comparison_;
  Piggyback& piggyback_;
  const JoinPhase& phase_;
};

class GossipSchedule : private GossipScheduleParts {
 public:
  explicit GossipSchedule(const GossipScheduleParts& parts) : GossipScheduleParts{parts} {}

  void begin(TimePoint now);
  // An accusation would leave at once, now.
  [[nodiscard]] bool can_hurry(TimePoint now) const { return urgent_.covers(now, told_at_once); }
  // Before an input changes anything: an idle gossip tick keeps its phase without ever firing.
  void on_input(TimePoint now);
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;

  // Chooses members for what was queued since the last call, unless it waits for the tick.
  void check_for_news(TimePoint now);
  // Returns the next member that is due a gossip packet.
  [[nodiscard]] std::optional<MemberIndex> poll();
  void on_packet(bool is_empty) { all_knew_ = is_empty; }

 private:
  // To how many members we tell at once what we have just learned.
  static constexpr std::uint32_t told_at_once = 5;
  static constexpr std::size_t few = 8;  // things that are queued then, at most
  // Between two packets of what cannot wait, at first, and again after a while without.
  static constexpr Duration breath = std::chrono::milliseconds{10};
  static constexpr Duration calm = std::chrono::milliseconds{150};

  [[nodiscard]] bool hears_gossip(TimePoint now, MemberIndex member) const;
  template <class Filter>
  void choose(Filter filter) {
    gossip_to_ = peers_.select(context_.config.gossip_nodes, Peers::listed, filter);
  }
  void choose_listeners(TimePoint now);
  template <class Lacks>
  void choose_who_lacks(Lacks lacks);
  void tell_at_once(TimePoint now, std::uint32_t urgent);
  void choose_who_hears_at_once(TimePoint now, TokenBucket& credit);
  void hurry(TimePoint now);
  void skip_to(TimePoint now);

  std::vector<MemberIndex> gossip_to_;
  PeerSelector peers_{context_, table_};
  PeerSelector comparing_{context_, table_};
  TimePoint gossip_at_ = never;
  TimePoint told_at_{};         // when something left at once
  TimePoint hurry_at_ = never;  // the next packets of what cannot wait
  Duration breath_ = breath;
  std::uint32_t hurries_ = 0;                               // so often yet
  bool all_knew_ = false;                                   // whom we chose last for gossip
  bool delegate_news_ = false;                              // which anybody may lack
  TokenBucket at_once_{40, std::chrono::milliseconds{60}};  // packets
  TokenBucket urgent_{150, std::chrono::milliseconds{60}};  // the same, of life and death
};

}  // namespace gossipod::swim
