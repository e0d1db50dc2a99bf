#include "app/agent/view/view_machine.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/agent/view/same_host.h"
#include "app/seeds/seed_lists.h"

namespace gossipod::app::agent {
namespace {

constexpr std::size_t many_hosts = 3;  // unlikely to fail together by chance
constexpr int fast_rounds = 6, fast_rounds_per_interval = 4;
// A node detects isolation after four, so a momentary contact exposes no incomplete list.
constexpr int return_intervals_max = 5;

}  // namespace

ViewMachine::ViewMachine(Time now, Member self, Duration probing_interval, const Settings& settings,
                         std::set<Endpoint> snapshot)
    : interval_{probing_interval},
      blind_max_{settings.blind_max},
      started_{now},
      self_{std::move(self)},
      snapshot_{std::move(snapshot)},
      in_start_join_{!settings.start_join.empty()},
      awaits_seed_{in_start_join_ || !settings.retry_join.empty()},
      expires_at_{now + blind_max_} {
  std::erase_if(snapshot_, [this](const Endpoint& peer) { return is_on_host_of(self_, peer); });
  awaited_ = snapshot_;
  if (!awaits_seed_ && snapshot_.empty()) state_ = State::connected;
  for (const auto* seeds : {&settings.start_join, &settings.retry_join}) {
    for (const std::string& seed : split_seed_lists(*seeds)) {
      const auto parts = parse_host_port(seed);
      const auto address = parts ? Endpoint::from_ip(parts->host, 0) : std::nullopt;
      if (!address || !is_on_host_of(self_, *address)) seeds_are_local_ = false;
    }
  }
}

// --- Inputs

void ViewMachine::on_event(Time now, const Event& event) {
  using Kind = Event::Kind;
  switch (event.kind) {
    case Kind::isolated:
      node_isolated_ = true;
      return on_silence(now);
    case Kind::reconnected:  // a member on this host may have caused it
      node_isolated_ = false;
      if (local_peers() == 0) on_contact(now);
      return;
    case Kind::join:
    case Kind::leave:
    case Kind::dead:
    case Kind::suspect:
    case Kind::alive:
    case Kind::update:
      return on_member(now, event);
    default:
      return;
  }
}

void ViewMachine::on_member(Time now, const Event& event) {
  const Member& member = event.member;
  if (member.name == self_.name) {
    self_.endpoint = member.endpoint;
    return;
  }
  const bool had_hosts = !live_.empty();
  const std::size_t hosts_before = event.kind == Event::Kind::join ? count_hosts({&live_}) : 0;
  const bool died = event.kind == Event::Kind::dead;
  forget(member.name);
  if (member.state == MemberState::left || (died && event.by == failure_reporter(member.name)))
    return;
  if (member.state == MemberState::alive) awaited_.erase(member.endpoint);
  Peer peer{ip_to_string(member.endpoint), tied_agent(member.metadata), member.state};
  if (is_simulated_host(member.endpoint)) peer.host += ' ' + member.name;

  if (is_on_host_of(self_, member.endpoint, member.metadata) || local_.contains(peer.agent)) {
    local_.emplace(member.name, std::move(peer));
    if (seeds_are_local_) awaits_seed_ = false;
    // A tied member may have an address of its own, which was counted as another host.
    snapshot_.erase(member.endpoint);
    for (Peers* peers : {&live_, &dead_}) {
      std::erase_if(*peers, [&](const auto& other) {
        return other.second.agent == member.name && local_.insert(other).second;
      });
    }
    return;
  }

  (member.state == MemberState::dead ? dead_ : live_).emplace(member.name, std::move(peer));
  const std::size_t hosts = count_hosts({&live_});
  // An agent that joins after its tied members can show that two hosts are the same.
  peak_hosts_ = hosts < hosts_before ? std::min(peak_hosts_, count_hosts({&live_, &dead_}))
                                     : std::max(peak_hosts_, hosts);
  if (live_.empty()) {
    if (had_hosts) cut_off(now);
  } else if (died || event.kind == Event::Kind::suspect) {
    // The node reports no isolation while members on its own host respond. In a small cluster, it
    // can declare a member dead before it reports isolation.
    death_in_doubt_ = death_in_doubt_ || (died && rounds_);
    if (!rounds_ && (local_peers() > 0 || !is_large())) rounds_ = 0;
  } else if (!had_hosts && state_ != State::starting && local_peers() == 0 && !node_isolated_) {
    // In the other cases, gossip may list a host that is unreachable, so a probe must confirm it.
    on_contact(now);
  }
}

void ViewMachine::on_snapshot(const std::set<Endpoint>& snapshot) {
  for (auto* peers : {&snapshot_, &awaited_})
    std::erase_if(*peers, [&](const Endpoint& peer) { return !snapshot.contains(peer); });
}

void ViewMachine::on_progress(JoinProgress progress) {
  (progress == JoinProgress::start_join_done ? in_start_join_ : awaits_seed_) = false;
}

void ViewMachine::on_response(Time now) {
  if (rounds_) on_contact(now);
}

// --- Transitions

// An isolated node declares its peers dead one by one, so every intermediate list would be wrong.
void ViewMachine::on_silence(Time now) {
  if (!live_.empty()) cut_off(now);
  if (state_ == State::cut_off) returns_slowly_ = true;
}

void ViewMachine::cut_off(Time now) {
  if (state_ != State::connected && state_ != State::returning) return;
  if (state_ == State::connected) expires_at_ = now + blind_max_;  // a brief contact keeps it
  state_ = State::cut_off;
  is_blind_ = is_large();
  // Members on this host confirm each other's suspicions, so deaths can precede the probes' result.
  if (local_peers() > 0) returns_slowly_ = true;
}

void ViewMachine::on_contact(Time now) {
  if (live_.empty()) return;
  rounds_.reset();
  if (state_ == State::expired) state_ = State::connected;
  if (state_ != State::starting && state_ != State::cut_off) return;
  state_ = State::returning;
  const Duration wait = returns_slowly_ ? interval_ : Duration{};
  return_min_ = now + wait;
  return_max_ = now + return_intervals_max * wait;
}

void ViewMachine::advance(Time now, const Node& node) {
  // A join adds many members at once, and the events of all must have arrived.
  const bool has_all_events = live_.size() + local_peers() + 1 >= node.members;
  const bool awaits_start = awaits_seed_ || !snapshot_.empty();
  const bool expects_hosts = peak_hosts_ > 0 ? !live_.empty() || !dead_.empty() : awaits_start;
  if (!expects_hosts && has_all_events) state_ = State::connected;

  if (state_ == State::starting) {
    // A snapshot keeps failed members, so an agent that gets a prompt response waits for nobody.
    if (now > started_ + interval_) {
      returns_slowly_ = returns_slowly_ || !awaited_.empty();
    } else if (node.name_in_use || (!live_.empty() && local_peers() == 0)) {
      awaited_.clear();
    }
    if (!awaits_start && has_all_events && peak_hosts_ < many_hosts) {
      state_ = State::connected;  // in a small cluster, the seed's reply is enough
      rounds_.reset();
    }
  }
  if (state_ == State::returning && has_all_events &&
      (now >= return_max_ || (now >= return_min_ && !misses_members())))
    state_ = State::connected;
  if (state_ != State::connected && now >= expires_at_)
    state_ = state_ == State::returning ? State::connected : State::expired;

  if (state_ == State::connected || state_ == State::expired) {
    is_first_outage_ = returns_slowly_ = false;
    awaited_.clear();
  }
}

void ViewMachine::probe(Time now, Output& output) {
  if (live_.empty()) {
    rounds_.reset();
  } else if (!rounds_ && state_ != State::connected && state_ != State::returning) {
    rounds_ = 0;
  }
  if (!rounds_) death_in_doubt_ = false;
  // `next_round_` outlasts a response, which limits the rate during a mass failure.
  if (!rounds_ || now < next_round_) return;
  const int round = ++*rounds_;
  if (round == fast_rounds + 1) on_silence(now);
  next_round_ = now + interval_ / (round <= fast_rounds ? fast_rounds_per_interval : 1);
  output.udp_only = round == 1;  // some networks pass only TCP, so later rounds use it too
  std::set<std::string_view> hosts;
  auto at = live_.upper_bound(last_probed_);
  for (std::size_t left = live_.size(); left > 0 && hosts.size() < many_hosts; --left, ++at) {
    if (at == live_.end()) at = live_.begin();
    if (hosts.insert(host_of(at->second)).second) output.probes.push_back(last_probed_ = at->first);
  }
}

ViewMachine::Output ViewMachine::update(Time now, const Node& node) {
  using namespace std::chrono_literals;
  Output output;
  advance(now, node);
  probe(now, output);
  const bool in_outage = state_ != State::connected && now < expires_at_;
  View& view = output.view;
  view.awaits_seed = awaits_seed_;
  view.name_in_use = node.name_in_use;
  view.isolated = in_outage && is_blind_;
  view.incomplete = in_outage || (death_in_doubt_ && state_ == State::connected);
  view.alone = state_ != State::connected;
  view.in_doubt = state_ == State::connected && rounds_ && is_large();
  // After one attempt, the snapshot delays only the end of the isolation, so that a stopped
  // cluster can be started one host at a time.
  const bool is_joining =
      is_first_outage_ && view.isolated && (awaits_seed_ || node.rejoining || node.members > 1);
  view.joined = !node.name_in_use && !in_start_join_ && !is_joining;
  output.next_update = now + (view.joined && !in_outage ? 2000ms : 100ms);
  if (rounds_) output.next_update = std::min(output.next_update, next_round_);
  return output;
}

// --- Hosts

void ViewMachine::forget(const std::string& name) {
  for (Peers* peers : {&local_, &live_, &dead_}) peers->erase(name);
}

// The name of an unknown agent stands for its host.
const std::string& ViewMachine::host_of(const Peer& peer) const {
  for (const Peers* peers : {&live_, &dead_}) {
    if (const auto agent = peers->find(peer.agent); agent != peers->end())
      return agent->second.host;
  }
  return peer.agent.empty() ? peer.host : peer.agent;
}

// Stops at `many_hosts`, so the cost does not grow with the cluster.
std::size_t ViewMachine::count_hosts(std::initializer_list<const Peers*> groups) const {
  std::set<std::string_view> hosts;
  for (const Peers* peers : groups) {
    for (auto at = peers->begin(); at != peers->end() && hosts.size() < many_hosts; ++at)
      hosts.insert(host_of(at->second));
  }
  return hosts.size();
}

std::size_t ViewMachine::local_peers() const {
  return static_cast<std::size_t>(std::ranges::count_if(
      local_, [](const auto& peer) { return peer.second.state != MemberState::dead; }));
}

// Hosts that replaced each other do not make a cluster large.
bool ViewMachine::is_large() const {
  return peak_hosts_ >= many_hosts && count_hosts({&live_, &dead_}) >= many_hosts;
}

bool ViewMachine::misses_members() const {
  return !awaited_.empty() || !dead_.empty() || std::ranges::any_of(live_, [](const auto& peer) {
    return peer.second.state == MemberState::suspect;
  });
}

}  // namespace gossipod::app::agent
