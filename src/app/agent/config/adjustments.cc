#include "app/agent/config/adjustments.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <format>
#include <string>
#include <string_view>
#include <utility>

#include "app/agent/config/listeners.h"
#include "app/net/addresses.h"

namespace gossipod::app::agent {
namespace {

void add_warning(Settings& settings, const std::string& key, std::string_view what) {
  settings.notes.push_back(
      settings.complaint(key, std::format("Warning: '{}' {}", key, what)).detail);
}

void adjust_identity(Settings& settings) {
  std::string& name = settings.node_name;
  if (const std::size_t size = name.find_last_not_of("\r\n") + 1; size < name.size()) {
    name.resize(size);
    add_warning(settings, "node_name", "ends with a line break, which is removed");
  }
  if (name.empty()) name = host_name();
  if (!settings.role.empty()) {
    settings.notes.emplace_back("Deprecation warning: 'Role' has been replaced with 'Tags'");
    settings.tags["role"] = settings.role;
  }
}

void adjust_durations(Settings& settings) {
  for (const auto& [time, name] : {std::pair{&settings.retry_interval, "RetryInterval"},
                                   {&settings.broadcast_timeout, "BroadcastTimeout"}}) {
    if (*time >= std::chrono::seconds{1}) continue;
    *time = std::chrono::seconds{1};
    settings.notes.push_back(std::format("Warning: '{}' is too low. Setting to 1s", name));
  }
  for (const auto& [time, key] : {std::pair{&settings.reconnect_timeout, "reconnect_timeout"},
                                  {&settings.tombstone_timeout, "tombstone_timeout"}}) {
    if (*time >= Duration{}) continue;
    *time = Duration{};
    add_warning(settings, key, "is negative, so members are removed at once");
  }
  Duration& interval = settings.reconnect_interval;
  if (interval < Duration{}) {
    interval = Settings{}.reconnect_interval;
    add_warning(settings, "reconnect_interval", "is negative, so the default applies");
  } else if (interval > Duration{} && interval < std::chrono::milliseconds{1}) {
    interval = std::chrono::milliseconds{1};
    add_warning(settings, "reconnect_interval", "is too low. Setting to 1ms");
  }
  // People write the longest duration that they can think of to mean "forever".
  const Duration longest{options::find("reconnect_timeout")->range.most};
  for (Duration* time : {&interval, &settings.retry_interval, &settings.broadcast_timeout,
                         &settings.reconnect_timeout, &settings.tombstone_timeout}) {
    *time = std::min(*time, longest);
  }
}

void adjust_addresses(Settings& settings) {
  for (auto* seeds : {&settings.start_join, &settings.retry_join}) {
    for (std::string& seed : *seeds) seed = with_plain_host(seed);
  }
  for (const auto& [address, key] : {std::pair{&settings.bind, "bind"},
                                     {&settings.advertise, "advertise"},
                                     {&settings.rpc_addr, "rpc_addr"}}) {
    const bool empty_port = address->ends_with("]:") ||
                            (address->ends_with(':') && std::ranges::count(*address, ':') == 1);
    if (!empty_port || *address == "unix:") continue;
    *address += '0';
    add_warning(settings, key, "has nothing after the colon, which means port 0");
  }
  // A broken metrics sink must not keep a host out of the cluster.
  for (const auto& [address, key] : {std::pair{&settings.statsd_addr, "statsd_addr"},
                                     {&settings.statsite_addr, "statsite_addr"}}) {
    const auto parts = split_address(*address);
    if (address->empty() ||
        (parts && parts->port && parts->name.empty() && !is_mistyped_ip(parts->host)))
      continue;
    add_warning(settings, key, std::format("is ignored: expected host:port, not '{}'", *address));
    address->clear();
  }
}

}  // namespace

void adjust_settings(Settings& settings) {
  adjust_identity(settings);
  adjust_durations(settings);
  adjust_addresses(settings);
  merge_listeners(settings);
  settings.retry_max_attempts = std::max<std::int64_t>(settings.retry_max_attempts, 0);
  if (settings.rejoin_after_leave && settings.snapshot_path.empty()) {
    settings.notes.emplace_back("Warning: 'RejoinAfterLeave' enabled without snapshot file");
  }
}

}  // namespace gossipod::app::agent
