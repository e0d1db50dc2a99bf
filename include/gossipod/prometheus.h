// Formats metrics for Prometheus, with the same names as the agent.
//
//   response.body = gossipod::prometheus_text(node.stats());
//
// Threads: the functions are thread-safe.
#pragma once

#include <gossipod/export.h>
#include <gossipod/member_monitor.h>
#include <gossipod/stats.h>

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

namespace gossipod::inline v0 {

enum class MetricsFormat : std::uint8_t { text, openmetrics };  // versions 0.0.4 and 1.0.0

// Returns the format that an HTTP Accept header prefers.
[[nodiscard]] GOSSIPOD_EXPORT MetricsFormat metrics_format(std::string_view accept);
[[nodiscard]] GOSSIPOD_EXPORT std::string_view content_type(MetricsFormat format);

[[nodiscard]] GOSSIPOD_EXPORT std::string prometheus_text(
    const Stats& stats, MetricsFormat format = MetricsFormat::text);

// Builds output that also includes histograms or application metrics.
class GOSSIPOD_EXPORT PrometheusWriter {
 public:
  enum class Type : std::uint8_t { counter, gauge, histogram };
  // Values may contain arbitrary bytes.
  using Labels = std::initializer_list<std::pair<std::string_view, std::string_view>>;

  explicit PrometheusWriter(MetricsFormat format = MetricsFormat::text) : format_{format} {}

  void add(const Stats& stats);
  void add(const MemberMonitor& monitor);

  // Starts a metric family for the samples that follow. Omit "_total" from a counter's name.
  void family(std::string_view name, Type type, std::string_view help);
  void sample(std::uint64_t value, Labels labels = {});
  void sample(Duration value, Labels labels = {});  // in seconds
  void sample(const Histogram& histogram, Labels labels = {});

  [[nodiscard]] std::string text() const;

 private:
  void line(std::string_view suffix, Labels labels, std::string_view bound, std::string_view value);

  MetricsFormat format_;
  std::string name_;
  std::string text_;
};

}  // namespace gossipod::inline v0
