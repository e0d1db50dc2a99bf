// histogram.h, member_monitor.h, prometheus.h and to_string.h.
#include <gossipod/histogram.h>
#include <gossipod/member_monitor.h>
#include <gossipod/prometheus.h>
#include <gossipod/to_string.h>

#include "virtual_cluster.h"

namespace {

using namespace gossipod;
using namespace std::chrono_literals;
using Monitoring = released::VirtualCluster;

bool contains(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

TEST_F(Monitoring, own_metrics) {
  static_assert(Histogram::bounds_max >= 15);
  Histogram times{1s, 2s};
  times.observe(2s);
  CHECK(times.bounds().size() == 2 && times.count(1) == 1 && times.sum() == 2s);
  CHECK(metrics_format("application/openmetrics-text") == MetricsFormat::openmetrics);
  CHECK(content_type(MetricsFormat::text).starts_with("text/plain"));

  PrometheusWriter writer{MetricsFormat::openmetrics};
  writer.family("jobs", PrometheusWriter::Type::counter, "help");
  writer.sample(3U, PrometheusWriter::Labels{{"queue", "a"}});
  writer.family("age", PrometheusWriter::Type::gauge, "help");
  writer.sample(1500ms);
  writer.family("wait", PrometheusWriter::Type::histogram, "help");
  writer.sample(times);
  for (const char* line : {"jobs_total{queue=\"a\"} 3\n", "age 1.5", "wait_count 1\n", "# EOF\n"}) {
    CHECK(contains(writer.text(), line));
  }
}

TEST_F(Monitoring, members) {
  Gossipod anna = *Gossipod::start(config("anna", "10.0.0.1:1"), parts);
  static_assert(requires { MemberMonitor{parts.observer}; });
  const auto monitor = std::make_shared<MemberMonitor>();
  parts.observer = monitor;
  Gossipod bert = *Gossipod::start(config("bert", "10.0.0.2:1"), parts);
  CHECK(bert.join("10.0.0.1:1", 5s));
  loop->run_for(5s);
  const MemberStats stats = monitor->find("anna").value();
  CHECK(stats.state == MemberState::alive && stats.since > MemberStats::WallTime{});
  CHECK(stats.by.empty() && stats.cause == Cause::unknown && stats.probes > 0 && stats.lost == 0);
  CHECK(stats.probed && stats.answered && stats.round_trip && monitor->round_trips().sum() > 0s);
  CHECK(monitor->suspicions_refuted().sum() == 0s && monitor->suspicions_dead().sum() == 0s);

  PrometheusWriter writer;
  writer.add(bert.stats());
  CHECK(writer.text() == prometheus_text(bert.stats(), MetricsFormat::text));
  writer.add(*monitor);
  CHECK(contains(writer.text(), "gossipod_probe_round_trip_seconds_count"));
  CHECK(contains(prometheus_text(bert.stats()), "gossipod_members{state=\"alive\"} 2\n"));

  static_assert(Printable<Member> && OneOf<int, char, int>);
  CHECK(to_string(anna.local_member()) == "anna 10.0.0.1:1 alive");
  CHECK(to_string(*bert.members().find("anna")) == "anna 10.0.0.1:1 alive");
  CHECK(to_string(anna.next_event().value()) == "join anna 10.0.0.1:1");
}

}  // namespace
