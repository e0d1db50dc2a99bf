#include "injector.h"

#include <algorithm>

namespace gossipod::sim::schedules {

Injector::Injector(World& world, const Truth& truth)
    : world_{world}, truth_{truth}, origin_{world.now()}, next_stall_(world.size(), forever) {
  if (const Fault* stalls = truth.schedule().find(Family::stalls)) {
    for (const std::size_t member : list_of(stalls->subjects)) {
      next_stall_[member] = stalls->first_stall(member);
    }
  }
}

void Injector::run_until(Duration time) {
  const std::vector<Epoch>& epochs = truth_.epochs();
  for (;;) {
    const Duration change = next_epoch_ < epochs.size() ? epochs[next_epoch_].begin : forever;
    const auto stall = std::ranges::min_element(next_stall_);
    world_.run_for(std::min({time, change, *stall}) - now());
    if (now() == change) {
      enter(epochs[next_epoch_++]);
    } else if (now() == *stall) {
      const auto member = static_cast<std::size_t>(stall - next_stall_.begin());
      if (world_.runs(member)) world_.stall(member, truth_.bounds().stall);
      *stall += truth_.bounds().stall_period;
    } else {
      return;
    }
  }
}

void Injector::enter(const Epoch& epoch) {
  const Schedule& schedule = truth_.schedule();
  set_network();
  for (const Fault& fault : schedule.faults) {
    for (const std::size_t subject : list_of(fault.subjects)) apply(fault, subject);
    if (fault.family == Family::removal && now() == fault.begin + fault.span) {
      remove(fault.subjects & epoch.running, fault.peers);
      remove(fault.peers & epoch.running, fault.subjects);
    }
  }
  if (epoch.begin != schedule.crash.at) return;
  for (const std::size_t victim : list_of(schedule.crash.victims)) {
    if (schedule.crash.loses_host) {
      world_.lose_host(victim);
    } else {
      world_.kill(victim);
    }
  }
}

// Rebuilds the network state from scratch, because faults may overlap.
void Injector::set_network() {
  world_.heal();
  VirtualConditions conditions;
  for (const Fault& fault : truth_.schedule().faults) {
    if (!fault.is_active(now())) continue;
    if (fault.family == Family::loss) conditions.loss_per_thousand = fault.loss_per_thousand;
    if (fault.family == Family::latency) {
      conditions.latency_max = fault.span / 2;
      conditions.latency_min = conditions.latency_max * 87 / 100;
    }
    for (const std::size_t subject : list_of(fault.subjects)) {
      for (const std::size_t peer : list_of(fault.peers)) {
        block(fault, subject, peer);
        if (fault.both_ways) block(fault, peer, subject);
      }
    }
  }
  world_.set_weather(conditions);
}

void Injector::block(const Fault& fault, std::size_t from, std::size_t to) {
  const Endpoint source = world_.address_of(from);
  const Endpoint destination = world_.address_of(to);
  if (source == destination) return;
  if (fault.drops_udp) world_.loop().cut_datagrams(source, destination);
  if (fault.family == Family::sidecar) return;  // the state of the proxy affects TCP
  if (fault.tcp == Tcp::drop) world_.loop().cut_streams(source, destination);
  if (fault.tcp == Tcp::reset) world_.loop().reject_streams(source, destination);
}

void Injector::apply(const Fault& fault, std::size_t subject) {
  if (fault.family == Family::reboot) {
    if (now() == fault.begin && fault.host_stays_up) world_.kill(subject);
    if (now() == fault.begin && !fault.host_stays_up) world_.lose_host(subject);
    if (now() == fault.begin + fault.span) world_.boot_host(subject);
    if (now() == fault.end) start_and_join(subject);
  }
  VirtualLoop& loop = world_.loop();
  const Endpoint address = world_.address_of(subject);
  if (fault.family == Family::slow_members) {
    loop.set_delay(address, fault.is_active(now()) ? fault.span / 2 : Duration::zero());
  }
  if (fault.family == Family::sidecar && now() == fault.end) {
    loop.set_proxy_state(address, VirtualProxyState::running);
  }
  if (now() != fault.begin) return;
  const auto then = fault.tcp == Tcp::reset ? VirtualUnknownFlow::reset : VirtualUnknownFlow::drop;
  if (fault.family == Family::forgotten_flows) loop.forget_flows(address, then);
  if (fault.family == Family::idle_timeout) loop.set_flow_timeout(address, fault.span, then);
  if (fault.family == Family::sidecar) {
    loop.set_proxy_state(
        address, fault.tcp == Tcp::reset ? VirtualProxyState::stopped : VirtualProxyState::frozen);
  }
  if (fault.family == Family::pause) world_.stall(subject, fault.span);
  if (fault.family == Family::address_reuse) start_and_join(truth_.schedule().members);
}

// One member of a side removes all members of the other.
void Injector::remove(Members side, Members others) {
  std::vector<std::size_t> members = list_of(side);
  std::erase_if(members, [&](std::size_t member) { return world_.is_stalled(member); });
  if (members.empty()) return;
  for (const std::size_t other : list_of(others)) world_.remove(members.back(), other);
}

// Joins through a reachable member, if there is one.
void Injector::start_and_join(std::size_t member) {
  const Epoch& epoch = truth_.at(now());
  const Members seeds = epoch.tcp[member] != 0 ? epoch.tcp[member] : epoch.running & ~only(member);
  world_.start(member);
  if (seeds != 0) world_.join(member, list_of(seeds).front());
}

}  // namespace gossipod::sim::schedules
