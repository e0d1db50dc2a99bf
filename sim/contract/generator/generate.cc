// Draws a cluster, the way in which it forms, and its episodes.
#include <algorithm>

#include "plan.h"

namespace gossipod::sim::contract {
namespace {

using namespace std::chrono_literals;

constexpr Duration formed = 3s;  // the first members have joined

void choose_members(Plan& plan, Variant variant) {
  std::size_t count = 2 + plan.below(5);
  if (plan.percent(15)) count = 7 + plan.below(10);
  if (plan.below(200) == 0) count = 17 + plan.below(34);
  if (variant == Variant::migration) count = std::min<std::size_t>(count, 6);
  Setup common{.profile = plan.pick({NetworkType::local, NetworkType::lan, NetworkType::lan,
                                     NetworkType::lan, NetworkType::wan}),
               .serf = plan.percent(50),
               .state = plan.percent(40),
               .encrypted = plan.percent(25),
               .compression = plan.percent(25)};  // it takes most of the time of a run
  if (variant == Variant::tcp) common.transport = PacketTransport::tcp;
  common.fallback = variant != Variant::no_fallback;
  plan.setups.assign(count, common);
  for (std::size_t host = 0; host < count; ++host) {
    plan.setups[host].host = host;
    plan.setups[host].name = names_of(only(host));
  }
  if (count > 2 && plan.percent(20)) {
    for (const std::size_t host : list_of(plan.one_or_some())) {
      plan.setups[host].multicast = plan.setups[host].state = false;
    }
  }
  if (plan.percent(15)) plan.setups[plan.any()].state = false;
  if (plan.percent(10)) {
    const auto bytes = plan.pick<std::size_t>({512, 800, 1200});
    for (const std::size_t host : list_of(plan.one_or_some()))
      plan.setups[host].packet_bytes = bytes;
  }
  plan.schedule.summary = std::to_string(count) + (common.serf ? " Serf members, " : " members, ") +
                          std::string{schedules::name_of(common.profile)} +
                          (common.encrypted ? ", encrypted" : "");
}

// The first of the hosts is the seed of the others.
void form(Plan& plan, Hosts hosts) {
  const std::size_t seed = list_of(hosts).front();
  for (const std::size_t host : list_of(hosts & ~only(seed))) {
    plan.join(plan.between(200ms, 1s), host, {.seeds = {seed}});
  }
}

// Only one group has sent many events, so their Lamport clocks differ.
void merge_groups(Plan& plan, Duration at) {
  const Hosts older = plan.some();
  const Hosts younger = plan.all() & ~older;
  form(plan, older);
  form(plan, younger);
  const std::size_t sender = plan.one_of(older);
  plan.send(2s, sender, {.count = plan.pick<std::size_t>({3, 40, 600}), .bytes = 16});
  const bool younger_joins = plan.percent(60);
  const std::size_t joiner = plan.one_of(younger_joins ? younger : older);
  const std::size_t seed = plan.one_of(younger_joins ? older : younger);
  const Duration before = plan.between(0s, plan.percent(50) ? 10ms : 3s);
  plan.send(at - before, joiner, {});
  plan.join(at, joiner, {{seed}, plan.percent(15), plan.percent(50)});
  plan.traffic(at + plan.between(0s, 50ms), 3s, younger, 8);
}

// Returns the hosts that start late.
Hosts join_together(Plan& plan, Duration at) {
  const Hosts late = plan.some() & ~only(0);
  const Hosts early = plan.all() & ~late;
  form(plan, early);
  if (plan.percent(50)) {
    for (const std::size_t host : list_of(early & first_members(8)))
      plan.write(2s, host, plan.large_batch());
  }
  for (const std::size_t host : list_of(late)) {
    if (plan.percent(30)) plan.send(at + 1ms, host, plan.burst());  // alone
    const Plan::Joining joining{{plan.one_of(early)}, plan.percent(10), true};
    plan.join(at + plan.between(1ms, 4ms), host, joining);
  }
  plan.traffic(at - 2s, 4s, plan.all(), 8);
  return late;
}

Duration last_step(const Plan& plan) {
  return std::ranges::max_element(plan.schedule.steps, {}, &Step::at)->at;
}

}  // namespace

Schedule generate(std::uint64_t seed, Variant variant) {
  Plan plan{seed};
  choose_members(plan, variant);
  const Duration changes = plan.between(formed + 1s, 15s);
  const std::size_t formation = plan.below(10);
  Hosts late = 0;
  if (formation < 2) {
    merge_groups(plan, changes);
  } else if (formation < 4) {
    late = join_together(plan, changes);
  } else {
    form(plan, plan.all());
  }
  plan.traffic(formed, 20s, plan.all(), 10);
  const std::size_t episodes = plan.pick<std::size_t>({1, 1, 2, 2, 3, 4}) - (formation < 4 ? 1 : 0);
  for (std::size_t i = 0; i < episodes; ++i) add_episode(plan, plan.between(formed + 1s, 25s));
  // Last, because episodes change the setups.
  for (const Setup& setup : plan.setups) {
    plan.start(has(late, setup.host) ? changes : plan.between(0s, 100ms), setup);
  }
  // Push-pulls and reconnections, which can bring old messages, happen about every 30 s.
  plan.schedule.quiet = plan.percent(10) ? 150s : plan.between(35s, 70s);
  if (seed % 10 == 1) add_forgotten_member(plan, plan.between(formed + 1s, 25s));
  if (seed % 20 == 13) add_borrowed_address(plan, plan.between(formed + 1s, 25s));
  if (seed % 20 == 9) add_interrupted_leave(plan, plan.between(formed + 1s, 25s));
  if (variant == Variant::fallback) add_udp_firewall(plan);
  if (variant >= Variant::fallback && plan.percent(25)) add_sidecars(plan);
  // An episode restarts a member with its first transport, so it must not come after the change.
  if (variant == Variant::migration) add_migration(plan, last_step(plan) + 1s);
  std::ranges::stable_sort(plan.schedule.steps, {}, &Step::at);
  return std::move(plan.schedule);
}

}  // namespace gossipod::sim::contract
