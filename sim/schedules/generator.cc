#include "generator.h"

#include <algorithm>
#include <initializer_list>
#include <random>

#include "bounds.h"

namespace gossipod::sim::schedules {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// Each statement draws at most once, because the order of evaluation within one is unspecified.
class Generator {
 public:
  Generator(std::uint64_t seed, PacketTransport transport) : rng_{seed}, schedule_{cluster(seed)} {
    schedule_.transport = transport;
  }

  Schedule generate() {
    choose_victims();
    const auto count = pick<std::size_t>({1, 1, 2, 2, 3});
    while (schedule_.faults.size() < count) {
      const auto family = static_cast<Family>(index_below(family_names.size()));
      // Without UDP, the first has no effect and the second is a partition.
      const bool blocks_protocol = family == Family::udp_blocked || family == Family::tcp_blocked;
      if (blocks_protocol && schedule_.uses_tcp()) continue;
      if (!schedule_.find(family)) schedule_.faults.push_back(fault_of(family));
    }
    schedule_.crash.at = earliest_crash_ + between({}, 6 * bounds_.interval);
    add_newcomer();
    return schedule_;
  }

 private:
  std::size_t index_below(std::size_t bound) { return static_cast<std::size_t>(rng_() % bound); }
  bool percent(std::size_t chance) { return index_below(100) < chance; }
  Duration between(Duration low, Duration high) {
    return low + Duration{static_cast<Duration::rep>(rng_() >> 1U)} % (high - low);
  }
  template <class T>
  T pick(std::initializer_list<T> choices) {
    return choices.begin()[index_below(choices.size())];
  }
  Members one_of(Members set) {
    const auto list = list_of(set);
    return only(list[index_below(list.size())]);
  }
  // At least one member, and never all.
  Members some() {
    const Members inside = one_of(all_);
    const Members outside = one_of(all_ & ~inside);
    return ((rng_() & all_) | inside) & ~outside;
  }
  Members one_or_some() { return percent(60) ? one_of(all_) : some(); }

  Schedule cluster(std::uint64_t seed) {
    Schedule schedule{.seed = seed};
    const std::size_t rarity = index_below(1000);
    if (rarity < 4) {
      schedule.members = 17 + index_below(34);
    } else {
      schedule.members = rarity < 40 ? 8 + index_below(9) : 2 + index_below(6);
    }
    schedule.profile =
        pick({NetworkType::local, NetworkType::lan, NetworkType::lan, NetworkType::wan});
    schedule.encrypted = percent(30);
    return schedule;
  }

  void choose_victims() {
    const Members survivor = one_of(all_);
    Crash& crash = schedule_.crash;
    crash.victims = one_of(all_ & ~survivor);
    crash.loses_host = percent(60);
    if (crash.loses_host && percent(30)) {
      crash.victims |= (percent(40) ? all_ : rng_() & all_) & ~survivor;
    }
    if (percent(25)) schedule_.memberlist_members = some() & ~survivor;
  }

  // Between the subjects and all others or, with that chance, between all members.
  void block(Fault& fault, std::size_t everywhere_percent) {
    const bool everywhere = percent(everywhere_percent);
    fault.subjects = everywhere ? all_ : one_or_some();
    fault.peers = everywhere ? all_ : all_ & ~fault.subjects;
    if (percent(25)) fault.end = fault.begin + between(bounds_.interval, 20 * bounds_.interval);
  }

  void crash_after(Duration at) { earliest_crash_ = std::max(earliest_crash_, at); }

  Fault fault_of(Family family) {
    const Duration interval = bounds_.interval;
    Fault fault{.family = family, .begin = between({}, 3 * interval)};
    switch (family) {
      case Family::forgotten_flows:
        fault.subjects = percent(60) ? all_ : one_or_some();
        fault.tcp = pick({Tcp::drop, Tcp::reset});
        break;
      case Family::idle_timeout:
        fault.subjects = percent(60) ? all_ : one_or_some();
        fault.tcp = pick({Tcp::drop, Tcp::reset});
        fault.span = seconds{pick({10, 20, 30})};
        crash_after(fault.span);
        break;
      case Family::reject:
        block(fault, 25);
        fault.tcp = Tcp::reset;
        fault.both_ways = percent(70);
        fault.drops_udp = percent(25);
        break;
      case Family::outage:
        outage(fault, tolerated_span());
        fault.drops_udp = true;
        break;
      case Family::proxy:
        fault.proxied = all_;
        fault.proxy = pick({VirtualProxy::accept_and_close, VirtualProxy::accept_and_ignore});
        break;
      case Family::udp_blocked:
        block(fault, 50);
        fault.drops_udp = true;
        break;
      case Family::tcp_blocked:
        block(fault, 50);
        fault.tcp = Tcp::drop;
        break;
      case Family::one_way:
        block(fault, 0);
        if (percent(30)) fault.peers = one_of(fault.peers);
        if (percent(50)) std::swap(fault.subjects, fault.peers);
        fault.both_ways = false;
        fault.drops_udp = true;
        fault.tcp = schedule_.uses_tcp() ? Tcp::drop : pick({Tcp::pass, Tcp::drop});
        break;
      case Family::partition:
        block(fault, 0);
        fault.drops_udp = true;
        fault.tcp = Tcp::drop;
        break;
      case Family::latency:
        fault.span = between(bounds_.ack_timeout * 3 / 10, bounds_.ack_timeout);
        break;
      case Family::loss:
        fault.loss_per_thousand = pick<std::uint32_t>({10, 50, 100, 200, 300});
        break;
      case Family::stalls:
        stalls(fault);
        break;
      case Family::reboot:
        fault.subjects = one_of(percent(50) ? schedule_.crash.victims : all_);
        fault.host_stays_up = percent(25);
        fault.end = fault.begin + between(milliseconds{100}, 12 * interval);
        fault.span = between({}, fault.end - fault.begin);
        crash_after(fault.end + interval);
        break;
      case Family::address_reuse:
        fault.subjects = one_of(schedule_.crash.victims);
        break;
      case Family::sidecar:
        outage(fault, percent(75) ? tolerated_span() : between({}, 3 * bounds_.tolerated));
        fault.drops_udp = percent(50);
        fault.proxied = percent(50) ? all_ : fault.subjects;
        fault.proxy = pick({VirtualProxy::accept_and_close, VirtualProxy::accept_and_ignore,
                            VirtualProxy::refuse});
        break;
      case Family::slow_members:
        slow_members(fault);
        break;
      case Family::pause:
        pause(fault);
        break;
      case Family::removal:
        removal(fault);
        break;
    }
    fault.has_nat = fault.proxied != 0 && schedule_.seed % 2 == 1;
    crash_after(fault.begin);
    return fault;
  }

  Duration tolerated_span() { return between(bounds_.tolerated / 5, bounds_.tolerated_outage); }

  void outage(Fault& fault, Duration span) {
    fault.subjects = one_of(all_);
    fault.peers = all_ & ~fault.subjects;
    fault.tcp = pick({Tcp::drop, Tcp::reset});
    fault.end = fault.begin + span;
    crash_after(fault.end + (percent(50) ? bounds_.suspicion_min : Duration::zero()));
  }

  void slow_members(Fault& fault) {
    fault.subjects = percent(15) ? all_ : one_or_some();
    fault.span = between(bounds_.ack_timeout, 2 * bounds_.suspicion_min);
    if (percent(25)) fault.end = fault.begin + between(bounds_.interval, 20 * bounds_.interval);
    crash_after(fault.begin + between({}, 30 * bounds_.interval));
  }

  void pause(Fault& fault) {
    fault.subjects = one_of(all_);
    fault.span = percent(75) ? tolerated_span() : between({}, 3 * bounds_.tolerated);
    fault.tcp = pick({Tcp::pass, Tcp::drop, Tcp::reset, Tcp::reset});
    if (fault.tcp != Tcp::pass) fault.peers = all_ & ~fault.subjects;
    crash_after(fault.begin + fault.span + bounds_.suspicion_min);
  }

  void removal(Fault& fault) {
    block(fault, 0);
    fault.drops_udp = true;
    fault.tcp = pick({Tcp::drop, Tcp::reset});
    fault.span = between({}, 20 * bounds_.interval);
    fault.end = fault.begin + fault.span + between(Duration{1}, 10 * bounds_.interval);
    crash_after(fault.end + between({}, 20 * bounds_.interval));
  }

  void stalls(Fault& fault) {
    const Duration interval = bounds_.interval;
    fault.subjects = percent(50) ? all_ & ~schedule_.crash.victims : one_or_some();
    if (percent(75)) {
      fault.period = between(interval / 2, 2 * interval);
      fault.span = between(fault.period * 3 / 10, fault.period * 8 / 10);
    } else {
      fault.span = between(2 * interval, 10 * interval);
      fault.period = 3 * fault.span;
    }
    if (percent(50)) fault.stagger = between({}, fault.period);
  }

  // The newcomer starts after the crash, and has the network faults of the address that it reuses.
  void add_newcomer() {
    const Fault* reuse = schedule_.find(Family::address_reuse);
    if (reuse == nullptr) return;
    const Members previous = reuse->subjects;
    for (Fault& fault : schedule_.faults) {
      if (fault.family == Family::address_reuse) fault.begin += schedule_.crash.at + Duration{1};
      if (fault.peers == 0 && fault.family != Family::slow_members) continue;
      if ((fault.subjects & previous) != 0) fault.subjects |= only(schedule_.members);
      if ((fault.peers & previous) != 0) fault.peers |= only(schedule_.members);
    }
  }

  std::mt19937_64 rng_;  // without the standard distributions, which differ between libraries
  Schedule schedule_;
  Bounds bounds_{schedule_};
  Members all_ = first_members(schedule_.members);
  Duration earliest_crash_{};
};

}  // namespace

Schedule generate(std::uint64_t seed, PacketTransport transport) {
  return Generator{seed, transport}.generate();
}

}  // namespace gossipod::sim::schedules
