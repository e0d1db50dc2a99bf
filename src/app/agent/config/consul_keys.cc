#include "app/agent/config/consul_keys.h"

#include <algorithm>
#include <array>
#include <format>
#include <span>

#include "base/text.h"

namespace gossipod::app::agent {
namespace {

bool is_zero_value(const JsonValue& value) {
  return value.items.empty() && value.number == 0 && (value.text.empty() || value.text == "0s");
}

// {"enabled": false} asks for nothing, but {"sidecar_service": {}} asks for a proxy.
bool asks_for_nothing(const JsonValue& value) {
  if (value.kind != JsonValue::Kind::object) return is_zero_value(value);
  return std::ranges::all_of(value.items, [](const JsonValue& item) {
    return item.kind != JsonValue::Kind::object && is_zero_value(item);
  });
}

bool has_no_effect(const JsonValue&) { return true; }
bool is_not_turned_off(const JsonValue& value) { return value.is_blank() || value.number == 1; }
bool is_default_tenant(const JsonValue& value) {
  return value.is_blank() || value.text == "default";
}
bool starts_critical(const JsonValue& value) {
  return value.is_blank() || value.text == "critical";
}
bool has_default_weights(const JsonValue& value) {
  return asks_for_nothing(value) ||
         (value.kind == JsonValue::Kind::object &&
          std::ranges::all_of(value.items, [](const JsonValue& item) { return item.number == 1; }));
}

struct ConsulKeys {
  std::string_view names;
  std::string_view advice = "remove it";
  bool (*accepts)(const JsonValue&) = asks_for_nothing;
};

constexpr auto consul_agent_keys = std::to_array<ConsulKeys>({
    {"enable_script_checks enable_local_script_checks disable_remote_exec disable_update_check "
     "disable_anonymous_signature disable_host_node_id",
     "", has_no_effect},
    {"datacenter primary_datacenter", "remove it, or keep clusters apart with 'label'"},
    {"check checks", "a check belongs inside one of the 'services'"},
    {"bind_addr serf_lan", "write 'bind'"},
    {"advertise_addr advertise_addr_ipv4 advertise_addr_ipv6", "write 'advertise'"},
    {"client_addr addresses ports", "use 'bind', 'rpc_addr', 'http_addr' and 'dns_addr'"},
    {"data_dir", "use 'snapshot_path' and 'keyring_file'"},
    {"encrypt", "write 'encrypt_key'"},
    {"encrypt_verify_incoming encrypt_verify_outgoing",
     "write 'verify_incoming' or 'verify_outgoing'", is_not_turned_off},
    {"domain", "write 'dns_domain'"},
    {"dns_config", "remove it; 'dns_ttl' sets the TTL"},
    {"node_meta", "write 'tags'"},
    {"retry_max", "write 'retry_max_attempts'"},
    {"serf_lan_allowed_cidrs", "write 'allowed'"},
    {"telemetry", "use 'statsd_addr', or 'http_addr' for Prometheus"},
    {"watches", "use 'event_handlers'"},
    {"ui ui_config ui_dir ui_content_path", "'http_addr' serves the status page"},
    {"server bootstrap bootstrap_expect autopilot performance read_replica raft_protocol "
     "raft_logstore raft_snapshot_interval raft_snapshot_threshold raft_trailing_logs",
     "remove it; there are no servers"},
    {"acl acl_token acl_agent_token acl_master_token acl_agent_master_token acl_datacenter "
     "acl_replication_token acl_default_policy acl_down_policy acl_ttl enable_acl_replication",
     "remove it; 'rpc_auth' and 'http_token_file' control access"},
    {"tls ca_file ca_path cert_file key_file auto_encrypt server_name tls_cipher_suites "
     "tls_min_version verify_incoming_https verify_incoming_rpc verify_server_hostname",
     "remove it; 'encrypt_key' encrypts the traffic between members"},
    {"partition", "remove it", is_default_tenant},
    {"advertise_addr_wan alt_domain audit auto_config auto_reload_config cache "
     "check_output_max_size check_update_interval config_entries connect default_query_time "
     "disable_keyring_file discard_check_output discovery_max_stale enable_agent_tls_for_checks "
     "enable_central_service_config enable_debug gossip_lan gossip_wan http_config license_path "
     "limits locality log_file log_json log_rotate_bytes log_rotate_duration log_rotate_max_files "
     "max_query_time node_id peering pid_file primary_gateways reconnect_timeout_wan recursor "
     "recursors retry_interval_wan retry_join_wan retry_max_wan rpc segment serf_wan "
     "session_ttl_min start_join_wan tagged_addresses translate_wan_addrs unix_sockets"},
});

constexpr auto consul_service_keys = std::to_array<ConsulKeys>({
    {"meta", "remove it, or use 'tags'"},
    {"token", "remove it; a service needs no ACL token"},
    {"connect proxy kind", "remove it; there is no service mesh"},
    {"weights", "remove it; all instances have the same weight", has_default_weights},
    {"namespace partition", "remove it", is_default_tenant},
    {"tagged_addresses socket_path ports", "a service has one 'address' and one 'port'"},
    {"enable_tag_override locality"},
});

constexpr auto consul_check_keys = std::to_array<ConsulKeys>({
    {"disable_redirects", "", has_no_effect},
    {"script script_args shell",
     "write 'command' for a shell command, or 'args' for a program and its arguments"},
    {"ttl", "use a 'command' that tests the age of a file that the service updates"},
    {"grpc grpc_use_tls", "use 'args' with a program such as grpc_health_probe"},
    {"udp h2ping h2ping_use_tls tcp_use_tls docker_container_id os_service", "use a 'command'"},
    {"alias_node alias_service", "repeat the other service's check"},
    {"check_id", "write 'id'"},
    {"status", "remove it; a service is listed only after its check has passed", starts_critical},
    {"failures_before_warning", "remove it; there is no warning state"},
    {"deregister_critical_service_after", "remove it; a failing service is not listed"},
    {"token service_id output_max_size"},
});

std::span<const ConsulKeys> consul_keys_in(KeyScope scope) {
  if (scope == KeyScope::agent) return consul_agent_keys;
  if (scope == KeyScope::service) return consul_service_keys;
  return consul_check_keys;
}

}  // namespace

bool is_same_key(std::string_view a, std::string_view b) {
  const auto letters = [](std::string_view key) {
    constexpr std::size_t bytes_max = 64;
    std::string lower = lower_case(key.substr(0, bytes_max));
    std::erase(lower, '_');
    return lower;
  };
  // People disable a key by putting an underscore before it.
  return a.starts_with('_') == b.starts_with('_') && letters(a) == letters(b);
}

std::optional<Result<void>> check_consul_key(KeyScope scope, const JsonValue& item,
                                             const std::string& path) {
  for (const ConsulKeys& keys : consul_keys_in(scope)) {
    for (const std::string_view name : gossipod::list_items(keys.names)) {
      if (!is_same_key(name, item.key)) continue;
      if (keys.accepts(item)) return Result<void>{};
      return decoding_error(path, item.line,
                            std::format("'{}' is a Consul key that gossipod does not support; {}",
                                        name, keys.advice));
    }
  }
  return std::nullopt;
}

}  // namespace gossipod::app::agent
