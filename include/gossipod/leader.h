// Leader hint: picks one member for work that only one member needs to do.
//
//   auto set = node.set_metadata(gossipod::candidacy(node.members()), 5s);  // after joining
//   const auto leader = gossipod::leader_hint(node.members());
//   if (leader && leader->name == "anna") ...  // this node considers itself the leader
//
// The leader is the oldest candidate, and it stays the leader while it is alive. A member that
// joins or rejoins later ranks behind it, regardless of clock skew.
//
// This is a hint, not a lock. Changes take about a second to spread, a crash can take several
// seconds to detect, and each side of a network partition has its own leader. There may therefore
// be two leaders or none. Use it to avoid duplicating work that is safe to repeat. For mutual
// exclusion, use etcd, Consul or ZooKeeper.
//
// A candidate has "candidate=" and a number in its metadata. Other text may precede or follow this
// token. A Serf member is a candidate if its tag "candidate" is a number, or if the value of
// any tag has such a token. Suspect members remain candidates.
//
// Threads: the functions are thread-safe. LeaderHandler is called like any EventHandler.
#pragma once

#include <gossipod/event.h>
#include <gossipod/export.h>
#include <gossipod/members.h>
#include <gossipod/serf_members.h>

#include <algorithm>
#include <chrono>
#include <concepts>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::inline v0 {

// Returns the token for this node's metadata, such as "candidate=1766086000123". Call it once after
// joining and keep the token when the metadata changes, because a new token ranks last. The number
// is the Unix time in milliseconds, raised if necessary to exceed all other candidates.
[[nodiscard]] GOSSIPOD_EXPORT std::string candidacy(
    const Members& members,
    std::chrono::system_clock::time_point now = std::chrono::system_clock::now());

// Returns the candidate with the smallest number, or nullopt if there is no candidate. Ties go to
// the bytewise smallest name.
[[nodiscard]] GOSSIPOD_EXPORT std::optional<Member> leader_hint(const Members& members);

// The same for Serf::members(), of which only the alive members take part.
template <std::same_as<serf::Member> M>
[[nodiscard]] std::string candidacy(
    const std::vector<M>& members,
    std::chrono::system_clock::time_point now = std::chrono::system_clock::now()) {
  return candidacy(serf::members_of(members), now);
}
template <std::same_as<serf::Member> M>
[[nodiscard]] std::optional<M> leader_hint(const std::vector<M>& members) {
  const auto leader = leader_hint(serf::members_of(members));
  if (!leader) return std::nullopt;
  return *std::ranges::find(members, leader->name, &M::name);
}

// The number of candidacy() alone, as in `tags["candidate"] = candidate_tag(serf.members())`.
template <class List>
[[nodiscard]] std::string candidate_tag(const List& members) {
  const std::string token = candidacy(members);
  return token.substr(token.find('=') + 1);
}

// Calls `on_change` when the leader changes or no candidate remains, and forwards all events to
// `next`. Install one per node as Parts::handler, also for a Serf node.
//
//   parts.handler = std::make_shared<gossipod::LeaderHandler>(
//       [](const std::optional<gossipod::Member>& leader) { ... }, my_handler);
class GOSSIPOD_EXPORT LeaderHandler final : public EventHandler {
 public:
  using Change = std::function<void(const std::optional<Member>& first)>;
  explicit LeaderHandler(Change on_change, std::shared_ptr<EventHandler> next = nullptr);

  void on_event(const Event& event) override;

 private:
  struct Candidate {
    std::uint64_t number;
    Member member;
  };
  bool note(const Event& event);  // false if the event does not concern membership
  [[nodiscard]] const Member* first() const;
  void notify_if_changed();

  Change on_change_;
  std::shared_ptr<EventHandler> next_;
  std::map<std::string, Candidate, std::less<>> candidates_;
  std::optional<std::string> notified_;
};

}  // namespace gossipod::inline v0
