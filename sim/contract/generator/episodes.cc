// The faults and changes of membership from which a schedule is composed.
#include <algorithm>
#include <array>

#include "plan.h"

namespace gossipod::sim::contract {
namespace {

using namespace std::chrono_literals;

// Around the 30 s that the contract tolerates.
Duration outage_length(Plan& plan) {
  if (plan.percent(25)) return plan.between(200ms, 6s);
  return plan.percent(70) ? plan.between(6s, 29s) : plan.between(31s, 80s);
}

Duration length_or_for_ever(Plan& plan) { return plan.percent(40) ? 0s : outage_length(plan); }

// Fewer in a large cluster, since each costs a delivery per member.
Burst flood(Plan& plan, std::size_t deliveries) {
  Burst burst{.count = deliveries / plan.setups.size() / 2};
  burst.count += plan.below(burst.count + 1);
  if (plan.percent(30)) burst.wait = plan.pick<Duration>({50ms, 20s});
  return burst;
}

void inject_under_traffic(Plan& plan, Duration at, Duration span, const NetworkFault& fault) {
  plan.inject(at, span, fault);
  plan.traffic(at, span > 0s ? span : 10s, plan.all(), 10);
}

NetworkFault cut_off(const Plan& plan, Hosts hosts) {
  return {.from = hosts, .to = plan.all() & ~hosts, .drops_udp = true, .tcp = Tcp::drop};
}

void pause(Plan& plan, Duration at, std::size_t host, Duration span) {
  plan.act(at, host, "is paused for " + text_of(span),
           [span](Application& paused) { paused.pause(span); });
}

// --- The network

void partition(Plan& plan, Duration at) {
  NetworkFault fault = cut_off(plan, plan.one_or_some());
  if (plan.percent(20)) fault.tcp = Tcp::reset;
  inject_under_traffic(plan, at, outage_length(plan), fault);
}

void udp_outage(Plan& plan, Duration at) {
  NetworkFault fault = cut_off(plan, plan.one_or_some());
  fault.tcp = Tcp::pass;
  fault.both_ways = plan.percent(60);
  if (plan.percent(70)) std::swap(fault.from, fault.to);
  inject_under_traffic(plan, at, plan.percent(10) ? 0s : outage_length(plan), fault);
}

void tcp_outage(Plan& plan, Duration at) {
  const Hosts from = plan.one_or_some();
  NetworkFault fault{
      .from = from, .to = plan.all() & ~from, .tcp = plan.pick({Tcp::drop, Tcp::reset})};
  if (plan.percent(30)) fault.from = fault.to = plan.all();
  if (plan.percent(40)) fault.to = only(plan.one_of(fault.to));
  inject_under_traffic(plan, at, length_or_for_ever(plan), fault);
}

void one_way(Plan& plan, Duration at) {
  NetworkFault fault = cut_off(plan, plan.one_or_some());
  fault.both_ways = false;
  fault.tcp = plan.pick({Tcp::pass, Tcp::drop});
  if (plan.percent(50)) fault.to = only(plan.one_of(fault.to));
  if (plan.percent(50)) std::swap(fault.from, fault.to);
  inject_under_traffic(plan, at, length_or_for_ever(plan), fault);
}

void gateway(Plan& plan, Duration at) {
  const std::size_t behind = plan.any();
  const std::size_t relay = plan.other_than(behind);
  NetworkFault fault = cut_off(plan, only(behind));
  fault.to &= ~only(relay);
  if (fault.to == 0) return partition(plan, at);
  if (plan.percent(75)) fault.tcp = Tcp::pass;
  if (plan.percent(30)) plan.setups[relay].packet_bytes = plan.pick<std::size_t>({512, 1000});
  plan.inject(at, plan.percent(60) ? 0s : plan.between(20s, 60s), fault);
  Hosts senders = only(plan.one_of(fault.to));
  if (plan.percent(30)) senders |= only(behind);
  plan.traffic(at, 15s, senders, 30);
}

void small_mtu(Plan& plan, Duration at) {
  const Hosts from = plan.percent(50) ? plan.all() : plan.one_or_some();
  const NetworkFault fault{
      .from = from, .to = plan.all(), .mtu = plan.pick<std::size_t>({512, 1000, 1280})};
  inject_under_traffic(plan, at, length_or_for_ever(plan), fault);
  plan.send(at + 100ms, plan.one_of(from), {.count = 30 + plan.setups.size() % 3 * 150});
}

void loss(Plan& plan, Duration at) {
  const NetworkFault fault{.loss_per_thousand = plan.pick<std::uint32_t>({10, 100, 250, 300}),
                           .duplicate_per_thousand = plan.pick<std::uint32_t>({0, 0, 100})};
  inject_under_traffic(plan, at, plan.percent(20) ? 0s : plan.between(10s, 40s), fault);
  const std::size_t writer = plan.any();
  for (int i = 0; i < 40; ++i) {
    plan.write(at + i * 200ms, writer, StateBatch{}.set("counter", std::to_string(i)));
  }
}

void latency(Plan& plan, Duration at) {
  const Duration longest = plan.setups.front().profile == NetworkType::wan ? 1500ms : 250ms;
  const NetworkFault fault{
      .duplicate_per_thousand = plan.pick<std::uint32_t>({0, 200}),
      .latency = plan.percent(40) ? plan.between(5ms, 50ms) : plan.between(50ms, longest)};
  inject_under_traffic(plan, at, length_or_for_ever(plan), fault);
}

// These affect only established connections and dead processes, so the contract allows nothing for
// them and the history does not show them.
void middlebox(Plan& plan, Duration at) {
  const Hosts hosts = plan.percent(60) ? plan.all() : plan.one_or_some();
  const auto then = plan.pick({VirtualUnknownFlow::drop, VirtualUnknownFlow::reset});
  const auto proxy = plan.pick({VirtualProxy::accept_and_close, VirtualProxy::accept_and_ignore});
  const std::size_t kind = plan.below(3);
  constexpr std::array<const char*, 3> texts{"forgotten flows", "idle timeout", "proxy"};
  const std::size_t writer = plan.one_of(hosts);
  plan.write(at, writer, plan.large_batch());  // to lose a connection during a transfer
  plan.add(at + plan.between(0s, 6ms), texts[kind] + (" at " + names_of(hosts)),
           [=](Cluster& cluster) {
             VirtualLoop& loop = cluster.stage.network.loop();
             for (const std::size_t host : list_of(hosts)) {
               if (kind == 0) loop.forget_flows(Network::endpoint_of(host), then);
               if (kind == 1) loop.set_flow_timeout(Network::endpoint_of(host), 10s, then);
               if (kind == 2) cluster.stage.network.add_proxy(host, proxy);
             }
           });
  if (kind == 2) plan.end(at + 1s, plan.one_of(hosts), Ending::kill);
}

// --- Processes that are slow

void long_pause(Plan& plan, Duration at) {
  const Duration span = outage_length(plan);
  pause(plan, at, plan.any(), span);
  plan.traffic(at, span, plan.all(), 10);
}

void periodic_stalls(Plan& plan, Duration at) {
  const Duration period = plan.percent(70) ? plan.between(500ms, 2s) : plan.between(6s, 20s);
  const Duration span = plan.between(period * 3 / 10, period * 8 / 10);
  const Duration end = at + plan.between(10s, 28s);
  for (const std::size_t host : list_of(plan.one_or_some())) {
    for (Duration next = at + plan.between(0s, period); next < end; next += period)
      pause(plan, next, host, span);
  }
  plan.traffic(at, end - at, plan.all(), 10);
}

void slow_reader(Plan& plan, Duration at) {
  const std::size_t host = plan.any();
  if (plan.percent(80))
    plan.setups[host].queue_bytes = plan.pick<std::size_t>({4 << 10, 4 << 10, 64 << 10});
  const Duration from = plan.percent(40) ? 150ms : at;  // while the others join
  const Duration span = at - from + plan.between(2s, 25s);
  plan.act(from, host, "reads nothing for " + text_of(span),
           [span](Application& reader) { reader.stop_reading(span); });
  plan.traffic(at, 5s, plan.all(), 15);
}

// --- Senders that are fast

void large_burst(Plan& plan, Duration at) {
  const std::size_t sender = plan.any();
  if (plan.percent(25)) plan.setups[sender].bandwidth = 64 << 10;
  plan.send(at, sender, flood(plan, 10'000));
}

void backlog(Plan& plan, Duration at) {
  if (plan.setups.size() > 3 || !plan.setups.front().multicast) return large_burst(plan, at);
  const std::size_t absent = plan.any();
  plan.inject(at, plan.between(3s, 25s), cut_off(plan, only(absent)));
  const std::size_t bytes = plan.setups.front().serf ? 8000 : 1300;
  const auto total = plan.pick<std::size_t>({6 << 20, 10 << 20});
  const std::size_t sender = plan.other_than(absent);
  plan.send(at + 100ms, sender,
            {.count = total / bytes, .bytes = bytes, .wait = plan.pick<Duration>({2s, 20s})});
}

// --- Processes that end

void restart_at(Plan& plan, Duration at, std::size_t host) {
  Setup setup = plan.setups[host];
  if (plan.percent(25)) {
    setup.clock = plan.pick<Duration>({-1h, std::chrono::years{30}, -std::chrono::years{49}});
  }
  if (setup.state) {
    setup.state = !plan.percent(15);
  } else {
    setup.state = setup.multicast && std::ranges::any_of(plan.setups, &Setup::state);
  }
  if (plan.percent(5)) setup.name = "new" + std::to_string(plan.schedule.steps.size());
  plan.start(at, setup);
  if (plan.percent(50)) plan.write(at, host, plan.batch());
  const bool has_seeds = host != 0 || plan.percent(30);
  if (has_seeds) {
    const Plan::Joining joining{{plan.other_than(host)}, plan.percent(15), plan.percent(50)};
    plan.join(at + plan.between(0s, plan.percent(80) ? 5ms : 3s), host, joining);
  }
  plan.traffic(at + 10ms, 8s, plan.all(), 8);
}

void crash(Plan& plan, Duration at) {
  const std::size_t host = plan.any();
  if (plan.percent(60)) {  // so that only some have its messages
    NetworkFault fault = cut_off(plan, only(plan.other_than(host)));
    if (plan.percent(50)) fault.to = only(host);
    plan.inject(at, outage_length(plan), fault);
  }
  const Duration last = at + plan.between(0s, 2s);
  plan.traffic(at, 2s, only(host), 4);
  plan.send(last, host, flood(plan, 600));
  const Ending how = plan.pick({Ending::stop, Ending::kill, Ending::lost_host});
  plan.end(last + plan.between(0s, 10ms), host, how);
}

void restart(Plan& plan, Duration at) {
  const std::size_t host = plan.percent(35) ? 0 : plan.any();
  const std::size_t sender = plan.other_than(host);
  plan.send(at, sender, plan.percent(25) ? flood(plan, 6000) : plan.burst());
  const Duration end = at + plan.between(1ms, 3s);
  plan.end(end, host, plan.pick({Ending::stop, Ending::kill, Ending::kill, Ending::lost_host}));
  const Duration down = plan.percent(60) ? plan.between(1ms, 300ms) : outage_length(plan);
  plan.traffic(end, down, plan.all(), 3);
  restart_at(plan, end + down, host);
}

void send_and_leave(Plan& plan, Duration call, std::size_t host,
                    std::initializer_list<Duration> timeouts) {
  plan.send(call, host, plan.percent(60) ? flood(plan, 2000) : plan.burst());
  const auto timeout = plan.pick<Duration>(timeouts);
  const Duration lingers = plan.percent(80) ? 0s : plan.between(0s, 10s);
  plan.add(call, names_of(only(host)) + " leaves within " + text_of(timeout),
           [=](Cluster& cluster) {
             Application* leaver = cluster.on(host);
             if (leaver == nullptr) return;
             leaver->leave(timeout, [&cluster, leaver, lingers] {
               cluster.stage.after(lingers, [leaver] { leaver->end(Ending::stop); });
             });
           });
  plan.traffic(call, 3s, plan.all(), 4);
  if (plan.percent(25)) restart_at(plan, call + timeout + plan.between(1ms, 5s), host);
}

void leave(Plan& plan, Duration at) {
  const std::size_t host = plan.any();
  Duration call = at + plan.between(1ms, 500ms);
  const std::size_t obstacle = plan.below(6);
  if (obstacle <= 1) {
    const std::size_t peer = plan.other_than(host);
    pause(plan, at, peer, plan.between(1s, 4s));
  } else if (obstacle == 2) {
    plan.inject(at, 90s, cut_off(plan, only(host)));
    if (plan.percent(50)) call += plan.between(5s, 50s);
  } else if (obstacle == 3) {
    plan.end(at - 1s, plan.other_than(host), Ending::kill);
  }
  send_and_leave(plan, call, host, {1s, 5s, 10s, 10s, 30s});
}

}  // namespace

void add_interrupted_leave(Plan& plan, Duration at) {
  const std::size_t host = plan.any();
  pause(plan, at, plan.other_than(host), 2s);
  send_and_leave(plan, at + 100ms, host, {60s});
  plan.inject(at + plan.between(200ms, 1s), 90s, cut_off(plan, only(host)));
}

void add_forgotten_member(Plan& plan, Duration at) {
  const std::size_t absent = plan.any();
  const std::size_t sender = plan.other_than(absent);
  const Duration span = plan.percent(50) ? plan.between(10s, 30s) : plan.between(30s, 120s);
  if (plan.percent(30)) {
    pause(plan, at, absent, span);
  } else {
    plan.inject(at, span, cut_off(plan, only(absent)));
  }
  const Duration forgets = at + plan.between(0s, span);
  if (plan.percent(50)) {
    restart_at(plan, forgets, sender);
  } else {
    const std::string name = plan.setups[absent].name;
    plan.act(forgets, plan.percent(70) ? sender : plan.other_than(absent), "removes " + name,
             [name](Application& remover) { remover.remove(name); });
  }
  const Duration sends = plan.between(1s, 10s);
  plan.traffic(forgets + 500ms, sends, only(sender), 4);
  if (plan.percent(50)) {
    const Duration end = forgets + sends + plan.between(0s, 10s);
    plan.end(end, sender, plan.pick({Ending::stop, Ending::kill, Ending::lost_host}));
  }
  if (plan.percent(70)) plan.join(at + span + 1ms, absent, {.seeds = {plan.other_than(absent)}});
}

void add_borrowed_address(Plan& plan, Duration at) {
  const std::size_t owner = plan.any();
  Setup borrower = plan.setups[plan.any()];
  borrower.name = "borrower";
  borrower.host = plan.setups.size();
  borrower.advertised_host = owner;
  const Duration span = outage_length(plan);
  NetworkFault fault = cut_off(plan, only(owner));
  fault.to |= only(borrower.host);
  plan.inject(at, span, fault);

  const Duration from = at + (plan.percent(50) ? 0s : plan.between(0s, span / 2));
  const Duration until = plan.percent(50) ? at + span : plan.between(from + 1ms, at + span);
  plan.add(from, "borrower takes the address of " + names_of(only(owner)),
           [owner, borrower](Cluster& cluster) {
             cluster.stage.network.lend_address(owner, borrower.host);
             cluster.start(borrower);
           });
  if (plan.percent(30)) plan.join(from + 1ms, borrower.host, {.seeds = {plan.other_than(owner)}});
  plan.traffic(from, until - from, plan.all(), 15);
  plan.end(until, borrower.host, plan.pick({Ending::stop, Ending::kill, Ending::lost_host}));
  plan.add(until, {}, [](Cluster& cluster) { cluster.stage.network.return_address(); });
}

void add_udp_firewall(Plan& plan) {
  const Hosts hosts = plan.percent(40) ? plan.all() : plan.one_or_some();
  NetworkFault fault{.from = hosts, .to = plan.all(), .drops_udp = true};
  fault.both_ways = plan.percent(70);
  if (plan.percent(50)) std::swap(fault.from, fault.to);
  const Duration at = plan.percent(50) ? 0s : plan.between(0s, 25s);
  plan.inject(at, plan.percent(70) ? 0s : plan.between(5s, 60s), fault);
}

void add_sidecars(Plan& plan) {
  const Hosts hosts = plan.percent(60) ? plan.all() : plan.one_or_some();
  const auto proxy = plan.pick({VirtualProxy::accept_and_close, VirtualProxy::accept_and_ignore});
  plan.add(0s, "sidecars at " + names_of(hosts), [=](Cluster& cluster) {
    for (const std::size_t host : list_of(hosts)) cluster.stage.network.add_proxy(host, proxy);
  });
}

void add_episode(Plan& plan, Duration at) {
  if (plan.percent(2)) return backlog(plan, at);
  plan.pick<void (*)(Plan&, Duration)>(
      {partition,       partition,   udp_outage,  udp_outage, tcp_outage, one_way,   gateway,
       gateway,         small_mtu,   loss,        loss,       latency,    middlebox, long_pause,
       periodic_stalls, slow_reader, large_burst, crash,      crash,      restart,   restart,
       restart,         leave,       leave,       leave})(plan, at);
}

}  // namespace gossipod::sim::contract
