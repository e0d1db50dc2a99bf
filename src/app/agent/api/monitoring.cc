// /metrics and the health checks.
#include <gossipod/prometheus.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <format>
#include <fstream>

#include "app/agent/api/call.h"
#include "app/agent/catalog/limits.h"
#include "app/os/process.h"

namespace gossipod::app::agent::api {
namespace {

using MetricType = PrometheusWriter::Type;

void add_process(PrometheusWriter& writer, WallTime started) {
  timespec used{};
  ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
  writer.family("process_cpu_seconds", MetricType::counter, "user and system CPU time");
  writer.sample(std::chrono::seconds{used.tv_sec} + Duration{used.tv_nsec});
  writer.family("process_start_time_seconds", MetricType::gauge, "start time as Unix time");
  writer.sample(Duration{started.time_since_epoch()});

  rlimit descriptors{};
  ::getrlimit(RLIMIT_NOFILE, &descriptors);
  writer.family("process_max_fds", MetricType::gauge, "maximum open file descriptors");
  writer.sample(descriptors.rlim_cur);

  if (std::uint64_t size = 0, pages = 0; std::ifstream{"/proc/self/statm"} >> size >> pages) {
    writer.family("process_resident_memory_bytes", MetricType::gauge, "resident memory");
    writer.sample(pages * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE)));
  }
  if (const std::uint64_t open = open_descriptors().size(); open > 0) {
    writer.family("process_open_fds", MetricType::gauge, "open file descriptors");
    writer.sample(open - 1);  // excludes the one used to list them
  }
}

void add_discovery(PrometheusWriter& writer, const Context& context, const Resources& resources) {
  writer.family("gossipod_event_delay_seconds", MetricType::histogram,
                "time from an event to its delivery");
  writer.sample(context.delays.handler, {{"to", "handler"}});
  writer.sample(context.delays.rpc, {{"to", "rpc"}});
  writer.sample(context.delays.http, {{"to", "http"}});
  writer.family("gossipod_blind", MetricType::gauge,
                "1 while this agent expects peers but can reach none");
  writer.sample(context.directory.isolated() ? 1U : 0U);
  writer.family("gossipod_http_requests", MetricType::counter, "HTTP requests answered");
  for (const auto& [key, count] : resources.requests)
    writer.sample(count, {{"route", key.first}, {"code", std::to_string(key.second)}});
  writer.family("gossipod_dns_queries", MetricType::counter, "DNS queries by type and result");
  const dns::Counters queries = resources.dns.counters();
  queries.for_each([&](std::string_view type, std::string_view rcode, std::uint64_t count) {
    writer.sample(count, {{"type", type}, {"rcode", rcode}});
  });
  writer.family("gossipod_dns_cut", MetricType::counter, "DNS answers truncated over TCP");
  writer.sample(queries.cut);
}

// Peers choose the names, so only a limited number of valid names get their own series.
void add_service_counts(PrometheusWriter& writer, const ServiceCatalog& catalog) {
  constexpr std::string_view other_services = "_other";
  std::map<std::string_view, std::array<std::uint64_t, 4>> counts;  // indexed by ServiceHealth
  std::size_t names = 0;
  std::string_view name;
  auto series = counts.try_emplace(other_services).first;
  for (const auto& [provider, service] : catalog.instances()) {
    if (std::exchange(name, service->name) != service->name) {
      const bool own = is_service_name(name) && ++names <= client_limits::services_in_metrics;
      series = counts.try_emplace(own ? name : other_services).first;
    }
    ++series->second.at(static_cast<std::size_t>(service->health));
  }
  writer.family("gossipod_service_instances", MetricType::gauge,
                "service instances in the cluster by health");
  for (const auto& [service, by_health] : counts) {
    for (std::size_t health = 0; health < by_health.size(); ++health) {
      writer.sample(
          by_health.at(health),
          {{"service", service}, {"health", health_name(static_cast<ServiceHealth>(health))}});
    }
  }
  writer.family("gossipod_malformed_service_tags", MetricType::counter,
                "services tags of members that were ignored");
  writer.sample(catalog.malformed_tags());
}

struct Check {
  std::string_view name;
  bool passed;
  std::string reason;
};

Check loop_check(const Call& call) {
  const auto stall = std::chrono::steady_clock::now() - call.resources.last_loop_response;
  return {"loop", stall <= std::chrono::seconds{10},
          std::format("loop stalled for {} s", stall / std::chrono::seconds{1})};
}

void answer_checks(const Call& call, std::string_view failure,
                   std::initializer_list<Check> checks) {
  std::string text;
  if (std::ranges::any_of(call.query, [](auto& each) { return each.first == "verbose"; })) {
    for (const Check& check : checks)
      text += check.passed ? std::format("[+]{} ok\n", check.name) : "[-]" + check.reason + "\n";
  }
  const auto* const failed = std::ranges::find(checks, false, &Check::passed);
  const bool passed = failed == checks.end();
  text += passed ? "ok\n" : std::format("{}: {}\n", failure, failed->reason);
  call.reply({passed ? 200 : 503, "text/plain; charset=utf-8", std::move(text)});
}

}  // namespace

void get_metrics(const Call& call) {
  const Context& context = call.context;
  const MetricsFormat format = metrics_format(call.request.header("accept").value_or(""));
  PrometheusWriter writer{format};
  writer.add(current_stats(context));
  writer.add(context.monitor);
  add_discovery(writer, context, call.resources);
  add_service_counts(writer, context.catalog);
  add_process(writer, context.started);
  call.reply({200, content_type(format), writer.text()});
}

Stats current_stats(const Context& context) {
  Stats stats = context.node.node().stats();
  stats.members_alive = context.directory.count(MemberState::alive);
  stats.members_suspect = context.directory.count(MemberState::suspect);
  stats.members_dead = context.directory.count(MemberState::dead);
  stats.members_left = context.directory.count(MemberState::left);
  return stats;
}

// Must not depend on other members, or a network partition would restart every agent.
void get_live(const Call& call) { answer_checks(call, "not live", {loop_check(call)}); }

void get_ready(const Call& call) {
  const Context& context = call.context;
  const std::size_t live = context.directory.live_count();
  const View& view = context.directory.view();
  const std::int64_t wanted = context.settings.ready_members;
  answer_checks(call, "not ready",
                {loop_check(call),
                 {"leaving", !context.leaving, "leaving"},
                 {"name", !view.name_in_use, "name in use at another address"},
                 {"blind", !view.isolated, "blind"},
                 {"joined", view.joined, "joining"},
                 {"members", std::cmp_greater_equal(live, wanted),
                  std::format("members {} of {}", live, wanted)}});
}

}  // namespace gossipod::app::agent::api
