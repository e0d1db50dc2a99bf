// The agent's settings, named as in config files, and the table that describes them.
#pragma once

#include <gossipod/error.h>
#include <gossipod/serf/types.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/agent/config/service_definition.h"
#include "base/option_table.h"

namespace gossipod::app::agent {

inline constexpr std::uint16_t default_gossip_port = 7946;

struct Settings {
  std::string node_name;
  std::string role;
  serf::Tags tags;
  std::string tags_file;
  std::string bind = "0.0.0.0";
  std::string advertise;
  std::string interface;
  std::string profile = "lan";
  std::int64_t protocol = 5;
  std::string encrypt_key;
  std::string keyring_file;
  bool require_key = true;
  std::string snapshot_path;
  bool rejoin_after_leave = false;

  std::vector<std::string> start_join;
  std::vector<std::string> retry_join;
  Duration retry_interval = std::chrono::seconds{30};
  std::int64_t retry_max_attempts = 0;
  Duration systemd_join_wait = std::chrono::seconds{10};
  bool replay_on_join = false;
  std::string discover;
  std::string mdns_interface;
  bool mdns_disable_ipv4 = false;
  bool mdns_disable_ipv6 = false;

  std::string rpc_addr = "127.0.0.1:7373";
  std::string rpc_socket;
  std::string rpc_auth;

  std::vector<std::string> http_addr;
  std::vector<std::string> http_hosts;
  std::string http_token_file;
  std::string http_read_token_file;
  std::vector<std::string> dns_addr;
  std::vector<std::string> dns_allow;
  std::int64_t dns_rate_limit = 10000;
  std::string dns_domain = "gossipod.internal";
  Duration dns_ttl{};
  std::string dns_service_tag = "role";
  std::string dns_port_tag = "port";
  std::string sd_file;
  std::int64_t sd_port = 0;
  std::int64_t ready_members = 1;
  Duration blind_max = std::chrono::minutes{10};

  std::vector<ServiceDefinition> services;  // from config files only, and not in the table
  std::string maintenance_file;

  std::vector<std::string> event_handlers;
  Duration script_timeout = std::chrono::minutes{10};
  Duration script_stop_timeout = std::chrono::seconds{10};
  bool serialize_handlers = false;
  bool leave_on_terminate = true;
  bool skip_leave_on_interrupt = false;

  std::string log_level = "info";
  bool enable_syslog = false;
  std::string syslog_facility = "LOCAL0";
  std::string syslog_socket = "/dev/log";
  std::string statsd_addr;
  std::string statsite_addr;

  Duration broadcast_timeout = std::chrono::seconds{5};
  Duration reconnect_interval = std::chrono::seconds{30};
  Duration reconnect_timeout = std::chrono::hours{24};
  Duration tombstone_timeout = std::chrono::hours{24};
  std::int64_t user_event_size_limit = 512;
  std::int64_t query_size_limit = 1024;
  std::int64_t query_response_size_limit = 1024;
  bool enable_compression = true;
  bool disable_coordinates = false;
  bool disable_name_resolution = false;
  bool validate_node_names = false;

  std::map<std::string, bool> script_check_switches;  // Consul's, by key
  std::map<std::string, std::string> library;         // the library options that were set, as text

  std::vector<std::string> notes;  // warnings for the console
  // The file and line, or the variable, that set each key and each event handler.
  std::map<std::string, std::string> origins;

  // Templates turn the snapshot off with /dev/null.
  [[nodiscard]] bool has_snapshot() const {
    return !snapshot_path.empty() && snapshot_path != "/dev/null";
  }
  // Has the profile and the library options. Fails if they contradict each other.
  [[nodiscard]] Result<ConfigBuilder> config_builder() const;
  // An error with the text `what`, followed by the origin of `key`.
  [[nodiscard]] Error complaint(const std::string& key, std::string what) const;
  // The same, with the text "Invalid KEY: WHY".
  [[nodiscard]] Error invalid(const std::string& key, const std::string& why) const;
};

// Wipes a key after startup, and leaves 16 bits by which a reload notices a change. Idempotent.
void replace_with_checksum(std::string& key);

struct Setting {
  using List = std::vector<std::string>;
  using Value = std::variant<bool, std::int64_t, Duration, std::string, List, serf::Tags>;
  // as_serf: lists are appended to, and `zero` applies.
  enum class Merge : std::uint8_t { as_serf, replace };
  // Whether "" or 0 overrides an earlier value. Serf ignores them in its own settings.
  enum class Zero : std::uint8_t { ignored, overrides, overrides_in_flag };

  std::string_view key;  // "mdns.interface" is within "mdns"
  std::variant<bool Settings::*, std::int64_t Settings::*, Duration Settings::*,
               std::string Settings::*, List Settings::*, serf::Tags Settings::*,
               const options::Option*>
      member;
  std::string_view group;
  std::string flag;  // as Flags::add takes it; empty if there is none
  std::string_view help;
  Zero zero = Zero::ignored;
  options::Range range{};

  template <class T>
  [[nodiscard]] bool holds() const {
    return std::holds_alternative<T Settings::*>(member);
  }
  [[nodiscard]] const options::Option* option() const;  // null for the agent's own settings
  // The key in Settings::library and Settings::origins.
  [[nodiscard]] std::string original_key() const {
    return std::string{option() != nullptr ? option()->name : key};
  }
  [[nodiscard]] bool is_secret() const { return key == "encrypt_key" || key == "rpc_auth"; }
  [[nodiscard]] std::string flag_name() const { return flag.substr(0, flag.find(' ')); }
  [[nodiscard]] std::string variable() const;
  [[nodiscard]] const char* kind() const;
  [[nodiscard]] std::string default_text() const;
  [[nodiscard]] std::string range_text() const { return range.text(holds<Duration>()); }

  // One value, or one item of a list. Not for tags.
  [[nodiscard]] Result<Value> parse(const std::string& text) const;
  // Tags are merged by name in both modes.
  void merge(Settings& settings, const Value& value, const std::string& origin,
             Merge how = Merge::as_serf) const;
  [[nodiscard]] Value value_in(const Settings& settings) const;
  [[nodiscard]] bool differs(const Settings& a, const Settings& b) const;
};

[[nodiscard]] std::span<const Setting> all_settings();

}  // namespace gossipod::app::agent
