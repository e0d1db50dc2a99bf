// The agent's own settings, followed by the library's options. To add a setting, declare it in
// Settings (which holds its type and default), add a row here, and run tools/command_files.py.
#include <algorithm>

#include "app/agent/config/settings.h"
#include "app/options/front_ends.h"

namespace gossipod::app::agent {
namespace {

std::vector<Setting> own_settings() {
  using S = Settings;
  using enum Setting::Zero;
  using namespace options::group;
  constexpr auto joining = "Joining", rpc = "RPC", http = "HTTP and Prometheus", dns = "DNS",
                 handlers = "Event handlers and signals", logging = "Logging and telemetry",
                 serf = "Serf protocol", services = "Services";
  return {
      {"node_name", &S::node_name, common, "node NAME",
       "Member name, unique in the cluster; the host name if not set"},
      {"bind", &S::bind, common, "bind ADDRESS",
       "Gossip address, UDP and TCP; the port defaults to 7946"},
      {"advertise", &S::advertise, common, "advertise ADDRESS",
       "Address that other members connect to, if it differs from bind; the port defaults to "
       "the bound one"},
      {"start_join", &S::start_join, common, "join SEEDS",
       "Seeds to join at startup: HOST[:PORT], dnssrv+SERVICE, file:PATH or exec:COMMAND. The "
       "agent exits if none answers; its own address counts as an answer"},
      {"retry_join", &S::retry_join, common, "retry-join SEEDS",
       "Seeds to retry until one answers"},
      {"tags", &S::tags, common, "tag PAIR", "Tag as key=value; 512 bytes for all tags"},
      {"profile", &S::profile, common, "profile {lan,wan,local}",
       "Timing profile: one data centre, the internet, or one host"},
      {"event_handlers", &S::event_handlers, common, "event-handler SCRIPT",
       "Shell command to run for events, as COMMAND or FILTERS=COMMAND"},
      {"snapshot_path", &S::snapshot_path, common, "snapshot FILE",
       "Stores members and clocks, so that a restarted agent rejoins and repeats no event"},
      {"keyring_file", &S::keyring_file, common, "keyring-file FILE",
       "JSON list of encryption keys, the primary first; rewritten on each key change"},
      {"log_level", &S::log_level, common, "log-level {trace,debug,info,warn,err}",
       "Lowest log level; trace shows packets only if it is set at startup"},

      {"interface", &S::interface, joining, "iface NAME",
       "Bind to this interface's first address, or check that it has the bound address"},
      {"retry_interval", &S::retry_interval, joining, "retry-interval TIME",
       "Time between join attempts, at least 1s"},
      {"retry_max_attempts", &S::retry_max_attempts, joining, "retry-max NUMBER",
       "Exit after this many failed join attempts; 0 means no limit", overrides_in_flag},
      {"systemd_join_wait", &S::systemd_join_wait, joining, "systemd-join-wait TIME",
       "How long the agent waits for a join before it reports to systemd that it has started",
       overrides, options::from(Duration{})},
      {"replay_on_join", &S::replay_on_join, joining, "replay",
       "Deliver user events that were sent before the join"},
      {"rejoin_after_leave", &S::rejoin_after_leave, joining, "rejoin",
       "Rejoin from the snapshot even after a graceful leave"},
      {"discover", &S::discover, joining, "discover NAME",
       "Find agents with this cluster name by mDNS. Any host on the link can answer, so use a key"},
      {"mdns.interface", &S::mdns_interface, joining, "mdns-iface NAME",
       "Interface for mDNS, if it is not the gossip interface"},
      {"mdns.disable_ipv4", &S::mdns_disable_ipv4, joining, "mdns-disable-ipv4",
       "Do not use mDNS over IPv4"},
      {"mdns.disable_ipv6", &S::mdns_disable_ipv6, joining, "mdns-disable-ipv6",
       "Do not use mDNS over IPv6"},

      {"rpc_addr", &S::rpc_addr, rpc, "rpc-addr ADDRESS",
       "RPC address: host:port, for root and the agent's user unless rpc_auth is set, or "
       "unix:PATH"},
      {"rpc_socket", &S::rpc_socket, rpc, "rpc-socket FILE", "Additional Unix socket for RPC"},
      {"rpc_auth", &S::rpc_auth, rpc, "",
       "Token that RPC clients must present. It has no flag, because other users can read a "
       "command line"},

      {"http_addr", &S::http_addr, http, "http-addr ADDRESS",
       "Serve the HTTP API, metrics and the status page on a port, host:port or unix:PATH"},
      {"http_hosts", &S::http_hosts, http, "http-hosts NAME",
       "Additional name that is accepted in the Host header"},
      {"http_token_file", &S::http_token_file, http, "http-token-file FILE",
       "File with the token for read and write access"},
      {"http_read_token_file", &S::http_read_token_file, http, "http-read-token-file FILE",
       "File with the token for read access"},
      {"sd_file", &S::sd_file, http, "sd-file FILE",
       "JSON file to keep up to date for Prometheus service discovery", overrides},
      {"sd_port", &S::sd_port, http, "sd-port NUMBER",
       "Port of Prometheus targets without a metrics_port tag; 0 omits those members", overrides,
       options::between(0, 65535)},
      {"ready_members", &S::ready_members, http, "ready-members NUMBER",
       "Number of live members that /readyz waits for", overrides,
       options::between(1, limits::members_max)},
      {"blind_max", &S::blind_max, http, "blind-max TIME",
       "How long an isolated agent answers service discovery requests with errors", overrides,
       options::from(Duration{})},

      {"dns_addr", &S::dns_addr, dns, "dns-addr ADDRESS", "Serve DNS on a port or host:port"},
      {"dns_allow", &S::dns_allow, dns, "dns-allow NETWORK",
       "Network that may send DNS queries; only loopback if not set"},
      {"dns_rate_limit", &S::dns_rate_limit, dns, "dns-rate-limit NUMBER",
       "UDP answers per second to one client network, before it must use TCP; 0 means no limit",
       overrides, options::between(0, 10'000'000)},
      {"dns_domain", &S::dns_domain, dns, "dns-domain NAME", "Domain of all records", overrides},
      {"dns_ttl", &S::dns_ttl, dns, "dns-ttl TIME", "TTL of all records, up to 60s", overrides},
      {"dns_service_tag", &S::dns_service_tag, dns, "dns-service-tag NAME",
       "Tag that holds a member's service name", overrides},
      {"dns_port_tag", &S::dns_port_tag, dns, "dns-port-tag NAME",
       "Tag that holds the service's port", overrides},

      {"maintenance_file", &S::maintenance_file, services, "maintenance-file FILE",
       "Stores which services are drained; beside the snapshot or in the state folder if not set",
       overrides},

      {"script_timeout", &S::script_timeout, handlers, "script-timeout TIME",
       "Timeout of each event handler run; 0 disables it", overrides},
      {"script_stop_timeout", &S::script_stop_timeout, handlers, "script-stop-timeout TIME",
       "Time that running and queued handlers get during a graceful shutdown", overrides},
      {"serialize_handlers", &S::serialize_handlers, handlers, "serialize-handlers",
       "Run one event handler at a time, in the order of the events, as Serf does"},
      {"leave_on_terminate", &S::leave_on_terminate, handlers, "leave-on-terminate",
       "Leave gracefully on SIGTERM"},
      {"skip_leave_on_interrupt", &S::skip_leave_on_interrupt, handlers, "skip-leave-on-interrupt",
       "Exit without leaving on SIGINT"},

      {"enable_syslog", &S::enable_syslog, logging, "syslog", "Also log to syslog, tagged serf"},
      {"syslog_facility", &S::syslog_facility, logging, "syslog-facility NAME", "Syslog facility"},
      {"syslog_socket", &S::syslog_socket, logging, "syslog-socket FILE", "Syslog's Unix socket"},
      {"statsd_addr", &S::statsd_addr, logging, "statsd-addr ADDRESS",
       "Send metrics over UDP to this host:port"},
      {"statsite_addr", &S::statsite_addr, logging, "statsite-addr ADDRESS",
       "Send metrics over TCP to this host:port"},

      {"protocol", &S::protocol, serf, "protocol NUMBER", "Serf protocol version, 2 to 5"},
      {"tags_file", &S::tags_file, serf, "tags-file FILE",
       "JSON object of tags, rewritten on each change; cannot be combined with other tags"},
      {"role", &S::role, serf, "role NAME", "Deprecated: sets the tag role"},
      {"broadcast_timeout", &S::broadcast_timeout, serf, "broadcast-timeout TIME",
       "Longest wait for a leave or a tag change to be gossiped, at least 1s"},
      {"tombstone_timeout", &S::tombstone_timeout, serf, "tombstone-timeout TIME",
       "How long members that left stay in the member list"},
      {"user_event_size_limit", &S::user_event_size_limit, serf, "user-event-size-limit NUMBER",
       "Maximum size of a user event in bytes, up to 9216"},
      {"query_size_limit", &S::query_size_limit, serf, "query-size-limit NUMBER",
       "Maximum size of a query in bytes. It must also fit into a packet"},
      {"query_response_size_limit", &S::query_response_size_limit, serf,
       "query-response-size-limit NUMBER",
       "A query response that exceeds this many bytes, or a packet, is sent over TCP"},
      {"disable_coordinates", &S::disable_coordinates, serf, "disable-coordinates",
       "Do not compute the network coordinates that gossipod rtt uses"},
      {"disable_name_resolution", &S::disable_name_resolution, serf, "disable-name-resolution",
       "Do not resolve a name conflict by vote"},
      {"validate_node_names", &S::validate_node_names, serf, "validate-node-names",
       "Accept only member names of up to 128 letters, digits, dashes and dots"},

      {"encrypt_key", &S::encrypt_key, security, "encrypt KEY",
       "Base64 key from gossipod keygen, instead of a keyring file"},
      {"require_key", &S::require_key, security, "require-key",
       "Refuse to start if a host could join without a key or certificate; unless it is set, an "
       "agent on loopback needs neither"},
      {"enable_compression", &S::enable_compression, network, "enable-compression",
       "Compress packets and TCP messages"},
      {"reconnect_interval", &S::reconnect_interval, reconnection, "reconnect-interval TIME",
       "Time between attempts to reach a failed member or a seed", overrides_in_flag},
      {"reconnect_timeout", &S::reconnect_timeout, reconnection, "reconnect-timeout TIME",
       "How long failed members are retried", overrides_in_flag},
  };
}

}  // namespace

std::span<const Setting> all_settings() {
  static const std::vector<Setting> table = [] {
    std::vector<Setting> rows = own_settings();
    for (const options::Option& option : options::all()) {
      const std::string key = agent_key_of(option).name;
      if (key.empty() || std::ranges::count(rows, key, &Setting::key) > 0) continue;
      const bool is_switch = option.kind == options::Kind::flag;
      rows.push_back({option.name, &option, option.group,
                      dashed(option.name) + (is_switch ? "" : " " + value_name(option)),
                      option.help});
    }
    return rows;
  }();
  return table;
}

}  // namespace gossipod::app::agent
