#include <gossipod/metrics.h>
#include <gossipod/prometheus.h>
#include <gossipod/version.h>

#include <algorithm>
#include <array>

#include "base/metric_table.h"
#include "base/text.h"
#include "base/utf8.h"

namespace gossipod::inline v0 {
namespace {

// Metrics that can be summed form one family. The rest of each name becomes a label value.
struct LabelledFamily {
  Metric::Kind kind;
  std::string_view prefix, name, label, help;

  [[nodiscard]] bool has(const Metric& metric) const {
    return metric.kind == kind && metric.name.starts_with(prefix);
  }
};
constexpr auto labelled_families = std::to_array<LabelledFamily>({
    {Metric::Kind::counter, "drop_", "gossipod_drops", "reason",
     "dropped datagrams and dropped messages within datagrams"},
    {Metric::Kind::counter, "stream_drop_", "gossipod_stream_drops", "reason",
     "TCP connections closed or reset because of an error"},
    {Metric::Kind::counter, "claims_", "gossipod_claims", "kind", "membership updates"},
    {Metric::Kind::gauge, "members_", "gossipod_members", "state", "members, including this node"},
});

std::string_view help_of(const Metric& metric) {
  return metric.kind == Metric::Kind::counter
             ? std::ranges::find(counter_table, metric.name, &CounterRow::name)->help
             : std::ranges::find(gauge_table, metric.name, &GaugeRow::name)->help;
}

// Formats as "1.0" or "0.00025". The format must be stable, because a bound identifies a series.
std::string decimal_seconds(Duration time) {
  constexpr std::uint64_t billion = 1'000'000'000;
  const bool negative = time < Duration{};
  const auto bits = static_cast<std::uint64_t>(time.count());
  const std::uint64_t count = negative ? 0 - bits : bits;
  std::string fraction = std::to_string(billion + count % billion).substr(1);
  while (fraction.size() > 1 && fraction.back() == '0') fraction.pop_back();
  return std::string{negative ? "-" : ""} + std::to_string(count / billion) + "." + fraction;
}

void append_metric_text(std::string& out, std::string_view text, bool escape_quotes) {
  for (const char byte : valid_utf8(text)) {
    if (byte == '\\' || byte == '\n' || (byte == '"' && escape_quotes)) out += '\\';
    out += byte == '\n' ? 'n' : byte;
  }
}

// Parses a q value in thousandths. Returns 0 if it is invalid.
int accept_weight(std::string_view text) {
  if (text == "1" || text.starts_with("1.")) return 1000;
  if (!text.starts_with("0.")) return 0;
  int weight = 0;
  for (std::size_t at = 2; at < 5; ++at) {
    const char digit = at < text.size() ? text[at] : '0';
    if (digit < '0' || digit > '9') return 0;
    weight = weight * 10 + (digit - '0');
  }
  return weight;
}

}  // namespace

MetricsFormat metrics_format(std::string_view accept) {
  std::string header = lower_case(accept);
  std::erase(header, '"');
  int open = 0, plain = 0;
  for (std::string_view rest = header; !rest.empty();) {
    std::string_view item = take_until(rest, ',');
    const std::string_view type = trimmed(take_until(item, ';'));
    int weight = 1000;
    bool our_version = true;
    while (!item.empty()) {
      const std::string_view parameter = trimmed(take_until(item, ';'));
      if (parameter.starts_with("q=")) weight = accept_weight(parameter.substr(2));
      if (parameter.starts_with("version=")) our_version = parameter == "version=1.0.0";
    }
    if (type == "application/openmetrics-text" && our_version) open = std::max(open, weight);
    if (type == "text/plain") plain = std::max(plain, weight);
  }
  return open > 0 && open >= plain ? MetricsFormat::openmetrics : MetricsFormat::text;
}

std::string_view content_type(MetricsFormat format) {
  return format == MetricsFormat::text
             ? "text/plain; version=0.0.4; charset=utf-8"
             : "application/openmetrics-text; version=1.0.0; charset=utf-8";
}

std::string prometheus_text(const Stats& stats, MetricsFormat format) {
  PrometheusWriter writer{format};
  writer.add(stats);
  return writer.text();
}

void PrometheusWriter::add(const Stats& stats) {
  const auto type_of = [](Metric::Kind kind) {
    return kind == Metric::Kind::counter ? Type::counter : Type::gauge;
  };
  family("gossipod_build_info", Type::gauge, "the version and the I/O backend");
  sample(1, {{"version", GOSSIPOD_VERSION_TEXT}, {"body", stats.body}});
  for (const LabelledFamily& labelled : labelled_families) {
    family(labelled.name, type_of(labelled.kind), labelled.help);
    for_each_metric(stats, [&](const Metric& metric) {
      if (!labelled.has(metric)) return;
      sample(metric.value, {{labelled.label, metric.name.substr(labelled.prefix.size())}});
    });
  }
  for_each_metric(stats, [&](const Metric& metric) {
    if (std::ranges::any_of(labelled_families, [&](auto& each) { return each.has(metric); }))
      return;
    family(std::string{"gossipod_"}.append(metric.name), type_of(metric.kind), help_of(metric));
    sample(metric.value);
  });
}

void PrometheusWriter::add(const MemberMonitor& monitor) {
  family("gossipod_probe_round_trip_seconds", Type::histogram,
         "round-trip time of probes that were answered directly");
  sample(monitor.round_trips());
  family("gossipod_suspicion_seconds", Type::histogram, "duration of suspicions");
  sample(monitor.suspicions_refuted(), {{"end", "refuted"}});
  sample(monitor.suspicions_dead(), {{"end", "dead"}});
}

void PrometheusWriter::family(std::string_view name, Type type, std::string_view help) {
  constexpr std::array types{" counter\n", " gauge\n", " histogram\n"};
  const bool open = format_ == MetricsFormat::openmetrics;
  name_ = name;
  if (type == Type::counter) name_ += "_total";
  if (!open) name = name_;
  text_.append("# TYPE ").append(name).append(types[static_cast<std::size_t>(type)]);
  if (open && (name.ends_with("_seconds") || name.ends_with("_bytes"))) {
    text_.append("# UNIT ").append(name).append(" ").append(name.substr(name.rfind('_') + 1));
    text_ += '\n';
  }
  text_.append("# HELP ").append(name).append(" ");
  append_metric_text(text_, help, open);
  text_ += '\n';
}

void PrometheusWriter::sample(std::uint64_t value, Labels labels) {
  line({}, labels, {}, std::to_string(value));
}

void PrometheusWriter::sample(Duration value, Labels labels) {
  line({}, labels, {}, decimal_seconds(value));
}

void PrometheusWriter::sample(const Histogram& histogram, Labels labels) {
  const auto bounds = histogram.bounds();
  std::uint64_t count = 0;
  for (std::size_t bucket = 0; bucket <= bounds.size(); ++bucket) {
    count += histogram.count(bucket);
    line("_bucket", labels, bucket < bounds.size() ? decimal_seconds(bounds[bucket]) : "+Inf",
         std::to_string(count));
  }
  line("_sum", labels, {}, decimal_seconds(histogram.sum()));
  line("_count", labels, {}, std::to_string(count));
}

void PrometheusWriter::line(std::string_view suffix, Labels labels, std::string_view bound,
                            std::string_view value) {
  text_.append(name_).append(suffix);
  char separator = '{';
  const auto label = [&](std::string_view name, std::string_view text) {
    text_ += std::exchange(separator, ',');
    text_.append(name).append("=\"");
    append_metric_text(text_, text, true);
    text_ += '"';
  };
  for (const auto& [name, text] : labels) label(name, text);
  if (!bound.empty()) label("le", bound);
  text_.append(separator == ',' ? "} " : " ").append(value).append("\n");
}

std::string PrometheusWriter::text() const {
  return format_ == MetricsFormat::openmetrics ? text_ + "# EOF\n" : text_;
}

}  // namespace gossipod::inline v0
