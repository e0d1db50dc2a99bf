// Metrics as Prometheus reads them, under the names that the agent has.
//
//   response.body = gossipod::prometheus_text(node.stats());
//
// Threads: any.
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

enum class MetricsFormat : std::uint8_t { text, openmetrics };  // 0.0.4, and 1.0.0

// The one that a request's header Accept prefers.
[[nodiscard]] GOSSIPOD_EXPORT MetricsFormat metrics_format(std::string_view accept);
[[nodiscard]] GOSSIPOD_EXPORT std::string_view content_type(MetricsFormat format);

[[nodiscard]] GOSSIPOD_EXPORT std::string prometheus_text(
    const Stats& stats, MetricsFormat format = MetricsFormat::text);

// The same with more in it: histograms, or metrics of your own.
class GOSSIPOD_EXPORT PrometheusWriter {
 public:
  enum class Type : std::uint8_t { counter, gauge, histogram };
  // Values may be any bytes.
  using Labels = std::initializer_list<std::pair<std::string_view, std::string_view>>;

  explicit PrometheusWriter(MetricsFormat format = MetricsFormat::text) : format_{format} {}

  void add(const Stats& stats);
  void add(const MemberMonitor& monitor);

  // Its samples follow. A counter's name is given without "_total".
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
