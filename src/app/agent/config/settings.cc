#include "app/agent/config/settings.h"

#include <array>
#include <type_traits>
#include <utility>

namespace gossipod::app::agent {

Error Settings::complaint(const std::string& key, std::string what) const {
  const auto origin = origins.find(key);
  if (origin != origins.end() && !origin->second.empty()) what += " (" + origin->second + ")";
  return {Errc::invalid_config, "", std::move(what)};
}

void Setting::merge(Settings& settings, const Value& value, const std::string& origin) const {
  const auto merge_into = [&]<class T>(T Settings::*pointer) {
    T& target = settings.*pointer;
    const T& given = std::get<T>(value);
    if constexpr (std::is_same_v<T, std::vector<std::string>>) {
      target.insert(target.end(), given.begin(), given.end());
    } else if constexpr (std::is_same_v<T, serf::Tags>) {
      for (const auto& [name, text] : given) target[name] = text;
    } else {
      // Keys that Serf lacks.
      const bool zero_counts = std::is_same_v<T, bool> || key.starts_with("script_") ||
                               key.starts_with("dns_") || key.starts_with("sd_") ||
                               key == "ready_members" || key == "blind_max";
      if (!zero_counts && given <= T{}) return;
      target = given;
    }
    settings.origins[std::string{key}] = origin;
  };
  std::visit(merge_into, member);
}

bool Setting::differs(const Settings& a, const Settings& b) const {
  return std::visit([&](auto pointer) { return a.*pointer != b.*pointer; }, member);
}

std::span<const Setting> all_settings() {
  using S = Settings;
  static constexpr auto table = std::to_array<Setting>({
      {"node_name", &S::node_name, "node NAME", "Unique in the cluster; default: the host name"},
      {"bind", &S::bind, "bind ADDRESS", "For gossip; default: 0.0.0.0:7946"},
      {"advertise", &S::advertise, "advertise ADDRESS", "What others reach us by"},
      {"interface", &S::interface, "iface NAME", "Bind the address of this interface"},
      {"profile", &S::profile, "profile {lan,wan,local}", "Timing; default: lan"},
      {"protocol", &S::protocol, "protocol NUMBER", "Serf's protocol, 2 to 5; default: 5"},
      {"tags", &S::tags, "tag PAIR", "A tag, as key=value; repeatable"},
      {"role", &S::role, "role NAME", "Deprecated: the tag role"},
      {"tags_file", &S::tags_file, "tags-file FILE", "Keeps the tags over restarts"},
      {"encrypt_key", &S::encrypt_key, "encrypt KEY", "Base64, from gossipod keygen"},
      {"keyring_file", &S::keyring_file, "keyring-file FILE", "Has the keys, and keeps changes"},
      {"snapshot_path", &S::snapshot_path, "snapshot FILE", "Keeps members and clocks"},
      {"rejoin_after_leave", &S::rejoin_after_leave, "rejoin", "Use the snapshot after a leave"},
      {"start_join", &S::start_join, "join ADDRESS", "Join at the start, or exit; repeatable"},
      {"retry_join", &S::retry_join, "retry-join ADDRESS", "Join until it works; repeatable"},
      {"retry_interval", &S::retry_interval, "retry-interval TIME",
       "Between attempts; default: 30s"},
      {"retry_max_attempts", &S::retry_max_attempts, "retry-max NUMBER",
       "Exit after so many attempts; default: never"},
      {"replay_on_join", &S::replay_on_join, "replay", "Take past user events when joining"},
      {"discover", &S::discover, "discover NAME", "Find the agents of this cluster by mDNS"},
      {"mdns.interface", &S::mdns_interface, "mdns-iface NAME",
       "For mDNS; default: that of -iface"},
      {"mdns.disable_ipv4", &S::mdns_disable_ipv4, "mdns-disable-ipv4", "No mDNS over IPv4"},
      {"mdns.disable_ipv6", &S::mdns_disable_ipv6, "mdns-disable-ipv6", "No mDNS over IPv6"},
      {"rpc_addr", &S::rpc_addr, "rpc-addr ADDRESS",
       "For clients: host:port or unix:PATH; default: 127.0.0.1:7373"},
      {"rpc_socket", &S::rpc_socket, "rpc-socket FILE", "A Unix socket for clients as well"},
      {"http_addr", &S::http_addr, "http-addr ADDRESS",
       "Serve metrics, JSON and the page: port, host:port or unix:PATH; repeatable"},
      {"http_hosts", &S::http_hosts, "http-hosts NAME",
       "A further name that HTTP clients call us by; repeatable"},
      {"http_token_file", &S::http_token_file, "http-token-file FILE",
       "Has the token that allows reading and writing"},
      {"http_read_token_file", &S::http_read_token_file, "http-read-token-file FILE",
       "Has the token that allows reading"},
      {"dns_addr", &S::dns_addr, "dns-addr ADDRESS", "Serve DNS: port or host:port; repeatable"},
      {"dns_allow", &S::dns_allow, "dns-allow NETWORK",
       "Who may ask DNS; repeatable; default: loopback"},
      {"dns_domain", &S::dns_domain, "dns-domain NAME", "Default: gossipod.internal"},
      {"dns_ttl", &S::dns_ttl, "dns-ttl TIME", "Of all records, up to 60s; default: 0s"},
      {"dns_service_tag", &S::dns_service_tag, "dns-service-tag NAME",
       "The tag that names a service; default: role"},
      {"dns_port_tag", &S::dns_port_tag, "dns-port-tag NAME",
       "The tag that has its port; default: port"},
      {"sd_file", &S::sd_file, "sd-file FILE", "Keep Prometheus' targets in this .json file"},
      {"sd_port", &S::sd_port, "sd-port NUMBER", "The port of targets without a tag metrics_port"},
      {"ready_members", &S::ready_members, "ready-members NUMBER",
       "/readyz waits for so many living members; default: 1"},
      {"blind_max", &S::blind_max, "blind-max TIME",
       "Answer with errors for so long when nobody is heard; default: 10m"},
      {"event_handlers", &S::event_handlers, "event-handler SCRIPT",
       "A shell command, or FILTERS=command; repeatable"},
      {"script_timeout", &S::script_timeout, "script-timeout TIME",
       "End a script after so long, 0 for never; default: 10m"},
      {"log_level", &S::log_level, "log-level {trace,debug,info,warn,err}", "Default: info"},
      {"enable_syslog", &S::enable_syslog, "syslog", "Log to syslog as well"},
      {"broadcast_timeout", &S::broadcast_timeout, "broadcast-timeout TIME",
       "Longest wait until a leave is told; default: 5s"},
      {"rpc_auth", &S::rpc_auth},
      {"script_stop_timeout", &S::script_stop_timeout},
      {"leave_on_terminate", &S::leave_on_terminate},
      {"skip_leave_on_interrupt", &S::skip_leave_on_interrupt},
      {"syslog_facility", &S::syslog_facility},
      {"syslog_socket", &S::syslog_socket},
      {"statsd_addr", &S::statsd_addr},
      {"statsite_addr", &S::statsite_addr},
      {"reconnect_interval", &S::reconnect_interval},
      {"reconnect_timeout", &S::reconnect_timeout},
      {"tombstone_timeout", &S::tombstone_timeout},
      {"user_event_size_limit", &S::user_event_size_limit},
      {"query_size_limit", &S::query_size_limit},
      {"query_response_size_limit", &S::query_response_size_limit},
      {"enable_compression", &S::enable_compression},
      {"disable_coordinates", &S::disable_coordinates},
      {"disable_name_resolution", &S::disable_name_resolution},
      {"validate_node_names", &S::validate_node_names},
  });
  return table;
}

}  // namespace gossipod::app::agent
