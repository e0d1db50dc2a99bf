#include "app/agent/log/readings.h"

#include <gossipod/metrics.h>

namespace gossipod::app::agent {

std::vector<Reading> readings_of(const Serf& node) {
  constexpr auto counter = Reading::Kind::counter;
  constexpr auto gauge = Reading::Kind::gauge;
  constexpr auto sample = Reading::Kind::sample;
  const serf::Stats serf = node.stats();
  const Stats swim = node.node().stats();
  std::vector<Reading> all;
  const auto add = [&](const char* name, Reading::Kind kind, std::uint64_t value) {
    all.push_back({name, kind, value});
  };
  add("serf.member.join", counter, serf.member_joins);
  add("serf.member.left", counter, serf.member_leaves);
  add("serf.member.failed", counter, serf.member_failures);
  add("serf.member.update", counter, serf.member_updates);
  add("serf.member.flap", counter, serf.member_flaps);
  add("serf.events", counter, serf.events);
  add("serf.queries", counter, serf.queries);
  add("serf.query_acks", counter, serf.query_acks);
  add("serf.query_responses", counter, serf.query_responses);
  add("serf.query_duplicate_acks", counter, serf.query_duplicate_acks);
  add("serf.query_duplicate_responses", counter, serf.query_duplicate_responses);
  add("serf.msgs.received.count", counter, serf.messages_received);
  add("serf.msgs.received.sum", counter, serf.messages_received_bytes);
  add("serf.msgs.sent.count", counter, serf.messages_sent);
  add("serf.msgs.sent.sum", counter, serf.messages_sent_bytes);
  add("serf.msgs.dropped", counter, serf.dropped);
  add("serf.coordinate.rejected", counter, serf.coordinates_rejected);
  add("serf.queue.Intent", sample, serf.intent_queue);
  add("serf.queue.Event", sample, serf.event_queue);
  add("serf.queue.Query", sample, serf.query_queue);
  add("memberlist.udp.sent", counter, swim[Counter::packets_sent_bytes]);
  add("memberlist.udp.received", counter, swim[Counter::packets_received_bytes]);
  add("memberlist.tcp.sent", counter, swim[Counter::streams_sent_bytes]);
  add("memberlist.tcp.accept", counter, swim[Counter::streams_accepted]);
  add("memberlist.tcp.connect", counter, swim[Counter::streams_opened]);
  add("memberlist.degraded.probe", counter, swim[Counter::probes_degraded]);
  add("memberlist.degraded.timeout", counter, swim[Counter::suspicions_degraded]);
  add("memberlist.msg.alive", counter, swim[Counter::claims_alive]);
  add("memberlist.msg.suspect", counter, swim[Counter::claims_suspect]);
  add("memberlist.msg.dead", counter, swim[Counter::claims_dead]);
  add("memberlist.queue.broadcasts", sample, swim.queue_length);
  add("memberlist.health.score", gauge, swim.health_score);
  add("memberlist.node.instances.alive", gauge, swim.members_alive);
  add("memberlist.node.instances.suspect", gauge, swim.members_suspect);
  add("memberlist.node.instances.dead", gauge, swim.members_dead);
  add("memberlist.node.instances.left", gauge, swim.members_left);
  add("gossipod.isolated", gauge, swim.isolated);
  for_each_metric(swim, [&](const Metric& metric) {
    if (metric.kind != Metric::Kind::counter || metric.value == 0) return;
    all.push_back({std::string{"gossipod."}.append(metric.name), counter, metric.value});
  });
  return all;
}

}  // namespace gossipod::app::agent
