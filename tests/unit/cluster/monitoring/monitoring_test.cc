// MemberMonitor in virtual time, and the exact bytes of the Prometheus text formats.
#include <gossipod/prometheus.h>
#include <gtest/gtest.h>

#include "../../serf/virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class Monitoring : public VirtualFleet {
 protected:
  Monitoring() {
    start_cluster(3);
    parts.observer = monitor;
    start(4);
    join(4);
    pass(2min);
  }
  Endpoint at(int i) { return n(i).node().local_endpoint(); }
  bool shows(const std::string& line) {
    PrometheusWriter writer;
    writer.add(*monitor);
    return writer.text().contains(line + "\n");
  }
  std::shared_ptr<MemberMonitor> monitor = std::make_shared<MemberMonitor>(facts);
};

TEST_F(Monitoring, ABrokenLinkShowsAsLostProbesOfThatMemberAlone) {
  EXPECT_GT(monitor->find("n1")->round_trip, 0ns);
  EXPECT_EQ(monitor->find("n1")->probes, 32U);
  EXPECT_EQ(monitor->find("n4")->probes, 0U);
  loop->cut(at(4), at(1));
  pass(3min);
  EXPECT_EQ(monitor->find("n1")->lost, 32U);
  EXPECT_EQ(monitor->find("n1")->state, MemberState::alive);
  EXPECT_EQ(monitor->find("n2")->lost, 0U);
  loop->heal(at(4), at(1));
  pass(3min);
  EXPECT_EQ(monitor->find("n1")->lost, 0U);
  EXPECT_EQ(facts->count[Fact::Id::probe_answered], 0);  // below the next observer's level
}

TEST_F(Monitoring, AFailureRecordsItsReporterAndExpiresWithTheMember) {
  loop->set_group(at(1), 1);
  pass(20s);
  const MemberStats dead = monitor->find("n1").value();
  EXPECT_EQ(dead.state, MemberState::dead);
  EXPECT_TRUE(dead.by == "n2" || dead.by == "n3" || dead.by == "n4");
  EXPECT_NE(dead.cause, Cause::unknown);
  EXPECT_TRUE(shows(R"(gossipod_suspicion_seconds_bucket{end="dead",le="0.5"} 0)"));
  EXPECT_TRUE(shows(R"(gossipod_suspicion_seconds_bucket{end="dead",le="25.0"} 1)"));
  EXPECT_TRUE(shows(R"(gossipod_suspicion_seconds_count{end="refuted"} 0)"));
  EXPECT_GT(monitor->suspicions_dead().sum(), 0s);
  EXPECT_EQ(monitor->suspicions_refuted().sum(), 0s);
  pass(5min);
  EXPECT_FALSE(monitor->find("n1"));
}

TEST(PrometheusText, UntrustedTextAndBucketsInBothFormats) {
  using namespace std::string_literals;
  const auto written = [](MetricsFormat format) {
    Histogram times{250us, 1s};
    for (const Duration time : {250us, 251us, 2'000'000us}) times.observe(time);
    PrometheusWriter writer{format};
    writer.family("a_bytes", PrometheusWriter::Type::counter, "\"\\\n");
    writer.sample(7, {{"x", "\"\\\n\0<script>\xff"s}});
    writer.family("b", PrometheusWriter::Type::histogram, "h");
    writer.sample(times);
    return writer.text();
  };
  const std::string samples =
      "a_bytes_total{x=\"\\\"\\\\\\n\0<script>\xef\xbf\xbd\"} 7\n# TYPE b histogram\n# HELP b h\n"
      "b_bucket{le=\"0.00025\"} 1\nb_bucket{le=\"1.0\"} 2\nb_bucket{le=\"+Inf\"} 3\n"
      "b_sum 2.000501\nb_count 3\n"s;
  EXPECT_EQ(written(MetricsFormat::text),
            "# TYPE a_bytes_total counter\n# HELP a_bytes_total \"\\\\\\n\n" + samples);
  EXPECT_EQ(written(MetricsFormat::openmetrics),
            "# TYPE a_bytes counter\n# UNIT a_bytes bytes\n# HELP a_bytes \\\"\\\\\\n\n" + samples +
                "# EOF\n");
}

TEST(PrometheusText, EachCounterIsOneSample) {
  gossipod::Stats stats;
  for (std::size_t i = 0; i < counter_count; ++i) stats.counters[i] = 1000 + i;
  const std::string text = prometheus_text(stats);
  for (const std::uint64_t value : stats.counters) {
    const std::string end = std::to_string(value) + "\n";
    EXPECT_NE(text.find(end), std::string::npos);
    EXPECT_EQ(text.find(end), text.rfind(end));
  }
}

}  // namespace
}  // namespace gossipod::serf::test
