#include "plan.h"

namespace gossipod::sim::contract {

using namespace std::chrono_literals;

std::string names_of(Hosts hosts) {
  std::string text;
  for (const std::size_t host : list_of(hosts))
    text += (text.empty() ? "n" : ",n") + std::to_string(host + 1);
  return text;
}

Hosts Plan::some() {
  const std::size_t inside = any();
  const std::size_t outside = other_than(inside);
  return ((rng_() & all()) | only(inside)) & ~only(outside);
}

// --- Steps

void Plan::add(Duration at, std::string text, std::function<void(Cluster&)> run) {
  schedule.steps.push_back({at, std::move(text), std::move(run)});
}

void Plan::act(Duration at, std::size_t host, const std::string& text,
               std::function<void(Application&)> run) {
  add(at, text.empty() ? text : names_of(only(host)) + " " + text,
      [host, run = std::move(run)](Cluster& cluster) {
        if (Application* application = cluster.on(host)) run(*application);
      });
}

void Plan::start(Duration at, const Setup& setup) {
  const Setup usual;
  std::string text = setup.name + " starts";
  if (!setup.multicast) text += ", with memberlist's rules";
  if (setup.transport == PacketTransport::tcp) text += ", sends over TCP";
  if (setup.accepts_both) text += ", accepts UDP and TCP";
  if (setup.state) text += ", with state";
  if (setup.packet_bytes != usual.packet_bytes)
    text += ", packet_bytes " + std::to_string(setup.packet_bytes);
  if (setup.queue_bytes != usual.queue_bytes)
    text += ", event_queue_bytes " + std::to_string(setup.queue_bytes);
  if (setup.bandwidth != usual.bandwidth)
    text += ", broadcast_bandwidth " + std::to_string(setup.bandwidth);
  if (setup.clock != usual.clock) text += ", clock offset " + text_of(setup.clock);
  add(at, text, [setup](Cluster& cluster) { cluster.start(setup); });
}

void Plan::join(Duration at, std::size_t host, const Joining& joining) {
  Hosts seeds = 0;
  for (const std::size_t seed : joining.seeds) seeds |= only(seed);
  const std::string text = "joins " + names_of(seeds) + (joining.replay ? " with a replay" : "") +
                           (joining.syncs ? " and calls sync_state" : "");
  act(at, host, text, [joining](Application& application) {
    application.join(joining.seeds, joining.replay, [&application, syncs = joining.syncs] {
      if (syncs) application.sync_state(60s);
    });
  });
}

void Plan::end(Duration at, std::size_t host, Ending how) {
  constexpr std::array<const char*, 3> texts{"calls stop", "is killed", "loses its host"};
  act(at, host, texts[static_cast<std::size_t>(how)],
      [how](Application& application) { application.end(how); });
}

void Plan::inject(Duration at, Duration span, const NetworkFault& fault) {
  std::string text = "fault";
  if (fault.from != 0)
    text += " " + names_of(fault.from) + (fault.both_ways ? " <-> " : " -> ") + names_of(fault.to);
  if (fault.drops_udp) text += ", no UDP";
  if (fault.tcp != Tcp::pass) text += fault.tcp == Tcp::drop ? ", no TCP" : ", TCP is reset";
  if (fault.mtu > 0) text += ", MTU " + std::to_string(fault.mtu);
  if (fault.loss_per_thousand > 0)
    text += ", loss " + std::to_string(fault.loss_per_thousand / 10) + " %";
  if (fault.duplicate_per_thousand > 0) text += ", duplication";
  if (fault.latency > 0s) text += ", latency " + text_of(fault.latency);
  if (span > 0s) text += ", until " + text_of(at + span);
  add(at, text, [fault, span](Cluster& cluster) {
    Stage& stage = cluster.stage;
    const std::uint64_t id = stage.network.inject(fault);
    if (span > 0s) stage.after(span, [&stage, id] { stage.network.heal(id); });
  });
  add(at + span, {}, [](Cluster&) {});  // the quiet period begins after it
}

void Plan::send(Duration at, std::size_t host, const Burst& burst) {
  const std::string text =
      "sends " + std::to_string(burst.count) + " x " + std::to_string(burst.bytes) + " bytes";
  act(at, host, burst.count > 20 ? text : "",
      [burst](Application& application) { application.send(burst); });
}

void Plan::write(Duration at, std::size_t host, const StateBatch& batch) {
  if (!setups[host].state) return;
  act(at, host, {}, [batch](Application& application) { application.write(batch); });
}

// --- Random calls

Burst Plan::burst() {
  Burst burst;
  if (percent(15)) burst.count = 2 + below(30);
  if (percent(2)) burst.count = 100 + below(400);
  burst.bytes = 8 + below(200);
  const bool has_large_events = setups.front().serf && schedule.seed % 5 == 0;
  if (percent(8) && burst.count < 100) {
    burst.bytes = pick<std::size_t>({450, has_large_events ? 8000U : 900U, 1320});
  }
  if (setups.front().serf && percent(25)) {
    burst.count = std::min<std::size_t>(burst.count, 40);
    burst.query_timeout = pick<Duration>({20ms, 300ms, 2s, 10s, 40s, 200s});
    if (percent(30)) {
      for (const std::size_t host : list_of(some())) burst.only_to.push_back(setups[host].name);
      burst.filters_by_tag = percent(50);
    }
  } else if (percent(20)) {
    burst.wait = pick<Duration>({10ms, 500ms, 8s});
  }
  return burst;
}

std::string Plan::noise(std::size_t bytes) {
  std::string text;
  while (text.size() < bytes) text += std::to_string(rng_());
  text.resize(bytes);
  return text;
}

StateBatch Plan::batch() {
  StateBatch batch;
  if (percent(3)) batch.clear();
  for (std::size_t count = percent(10) ? 30 : 1 + below(3); count > 0; --count) {
    const std::string key = "key/" + std::to_string(below(percent(60) ? 4 : 48));
    if (percent(30)) {
      batch.erase(key);
    } else {
      batch.set(key, noise(percent(2) ? 1500 : below(40)));
    }
  }
  return batch;
}

StateBatch Plan::large_batch() {
  StateBatch batch;
  const std::string value = noise(3000);
  for (int key = 0; key < 60; ++key) batch.set("large/" + std::to_string(key), value);
  return batch;
}

void Plan::traffic(Duration from, Duration span, Hosts hosts, std::size_t steps) {
  for (std::size_t step = 0; step < steps; ++step) {
    Duration at = step == 0 ? from : from + between(0s, span);
    const std::size_t host = one_of(hosts);
    if (!setups[host].state || percent(50)) {
      send(at, host, burst());
      continue;
    }
    // Many writes in a row overflow the owner's log of changes.
    for (std::size_t count = percent(10) ? 1 + below(30) : 1; count > 0; --count) {
      write(at, host, batch());
      if (percent(25)) at += between(0s, 8ms);
    }
    if (percent(10)) {
      act(at, other_than(host), "calls sync_state",
          [](Application& reader) { reader.sync_state(40s); });
    }
  }
}

}  // namespace gossipod::sim::contract
