#include "app/agent/view/view_status.h"

#include <chrono>
#include <set>
#include <utility>

#include "app/net/on_io.h"
#include "app/seeds/seed_lists.h"
#include "app/services/run_protocol.h"

namespace gossipod::app::agent {

ViewStatus::ViewStatus(asio::io_context& io, const Serf& node, const Config& config,
                       const Settings& settings, ViewListener on_change)
    : node_{node},
      config_{config},
      on_change_{std::move(on_change)},
      hosts_{config.name, node.node().local_endpoint()},
      guard_{settings.blind_max},
      return_wait_{config.probing_interval},
      contact_{io, node.node(), config, hosts_,
               [this](ContactTest::State state) {
                 if (state == ContactTest::State::idle) guard_.on_response();
                 on_contact(state == ContactTest::State::cut_off);
               }},
      timer_{io},
      in_start_join_{!settings.start_join.empty()},
      awaits_seed_{in_start_join_ || !settings.retry_join.empty()} {
  for (const auto& [name, peer] : node.snapshot_peers()) {
    if (!hosts_.is_local(peer)) snapshot_hosts_.push_back(peer);
  }
  const auto now = std::chrono::steady_clock::now();
  awaited_.expect(snapshot_hosts_, now + config.probing_interval);
  for (const auto* seeds : {&settings.start_join, &settings.retry_join}) {
    for (const std::string& seed : split_seed_lists(*seeds)) {
      const auto parts = parse_host_port(seed);
      const auto address = parts ? Endpoint::from_ip(parts->host, 0) : std::nullopt;
      if (!address || !hosts_.is_local(*address)) seeds_are_local_ = false;
    }
  }
  if (awaits_seed_ || !snapshot_hosts_.empty()) guard_.expect_peers(now);
  update();
}

void ViewStatus::on_event(const Event& event) {
  using Kind = Event::Kind;
  switch (event.kind) {
    case Kind::isolated:
      return on_contact(true);
    case Kind::reconnected:  // a member on this host may have caused it
      if (hosts_.has_local_peers() && guard_.has_enough_peers()) return contact_.start();
      return on_contact(false);
    case Kind::join:
    case Kind::leave:
    case Kind::dead:
    case Kind::suspect:
    case Kind::alive:
    case Kind::update:
      return on_member(event);
    default:
      return;
  }
}

void ViewStatus::on_member(const Event& event) {
  const Member& member = event.member;
  const bool is_dead = event.kind == Event::Kind::dead;
  last_was_announced_ =
      member.state == MemberState::left || (is_dead && event.by == failure_reporter(member.name));
  hosts_.update(member, last_was_announced_);
  if (member.state == MemberState::alive) awaited_.erase(member.endpoint);
  if (member.name == config_.name) return update();
  if (hosts_.is_local(member.endpoint, member.metadata)) {
    if (seeds_are_local_) awaits_seed_ = false;
    // A tied member may have an address of its own, which was counted as another host.
    std::erase(snapshot_hosts_, member.endpoint);
  } else if ((is_dead || event.kind == Event::Kind::suspect) && !last_was_announced_ &&
             hosts_.has_local_peers() && guard_.has_enough_peers()) {
    contact_.start();
  }
  update();
}

void ViewStatus::on_removed(const Member& member) {
  last_was_announced_ = true;
  hosts_.update(member, true);
  update();
}

void ViewStatus::on_progress(JoinProgress progress) {
  (progress == JoinProgress::start_join_done ? in_start_join_ : awaits_seed_) = false;
  update();
}

void ViewStatus::on_contact(bool cut_off) {
  was_cut_off_ = was_cut_off_ || cut_off;
  cut_off ? guard_.on_isolated(std::chrono::steady_clock::now()) : guard_.on_reconnected();
  update();
}

// There are no events for members that only the snapshot lists.
void ViewStatus::drop_removed_snapshot_hosts() {
  if (snapshot_hosts_.empty() || !(starting_ || guard_.misses_peers())) return;
  std::set<Endpoint> listed;
  for (const auto& [name, peer] : node_.snapshot_peers()) listed.insert(peer);
  for (const Endpoint& peer : snapshot_hosts_) {
    if (!listed.contains(peer)) awaited_.erase(peer);
  }
  std::erase_if(snapshot_hosts_, [&](const Endpoint& peer) { return !listed.contains(peer); });
}

// After a partition, or deaths that members on this host have confirmed, hosts return one by one.
bool ViewStatus::awaits_returns(IsolationGuard::Time now) {
  if (!starting_) awaited_.clear();
  if (node_.name_in_use() || (hosts_.live_hosts() > 0 && !hosts_.has_local_peers()))
    awaited_.on_response(now);
  const bool returns_slowly =
      starting_ ? awaited_.are_overdue(now)
                : was_cut_off_ || (hosts_.has_local_peers() && hosts_.lost_hosts() > 0);
  const auto limit = guard_.until(now);
  if (limit && returns_slowly) return_wait_.restart(now, *limit);
  return return_wait_.continues(now, awaited_.are_overdue(now) || hosts_.has_missing_members());
}

void ViewStatus::update() {
  const auto now = std::chrono::steady_clock::now();
  // A join adds many members at once. Stay isolated until the events of all have arrived.
  if (!guard_.until(now) || hosts_.live_members() + 1 >= node_.node().members().size()) {
    // At the start, the gossip of a local member may arrive before that member is known.
    // An isolated node may still receive gossip from a host that it cannot reach.
    const bool second_hand = starting_ || hosts_.has_local_peers() || node_.node().isolated();
    guard_.on_members(now, hosts_.live_hosts(), hosts_.lost_hosts(), last_was_announced_,
                      second_hand);
    if (!awaits_seed_ && snapshot_hosts_.empty()) guard_.on_seed_answered();
    if (guard_.misses_peers() && second_hand && hosts_.live_hosts() > 0) contact_.start();
  }
  if (hosts_.live_hosts() == 0) contact_.stop();
  const bool settling = awaits_returns(now);
  // A new isolation during the wait continues the period, and keeps its limit.
  if (!guard_.until(now) && !settling) expires_at_.reset();
  if (!expires_at_) expires_at_ = guard_.until(now);
  View view{.name_in_use = node_.name_in_use(),
            .isolated = expires_at_ > now,
            .alone = guard_.misses_peers() || settling,
            .in_doubt = contact_.state() == ContactTest::State::testing};
  starting_ = starting_ && view.isolated;
  was_cut_off_ = was_cut_off_ && view.isolated;
  // After one attempt, the snapshot delays only the end of the isolation, so that a stopped
  // cluster can be started one host at a time.
  const bool waits =
      starting_ && (awaits_seed_ || node_.rejoining() || node_.node().members().size() > 1);
  view.joined = !view.name_in_use && !in_start_join_ && !waits;
  // The node has no events for the progress of a join.
  call_after(timer_, std::chrono::milliseconds{view.joined && !view.isolated ? 2000 : 100}, [this] {
    drop_removed_snapshot_hosts();
    update();
  });
  if (std::exchange(view_, view) != view) on_change_(view);
}

}  // namespace gossipod::app::agent
