// ConfigBuilder. Its setters only keep what was named. build() begins with the defaults of the
// network type, puts what was named over them, and checks the result: every error says which knob,
// its value, and what would be right.
#include <gossipod/config.h>
#include <gossipod/limits.h>

#include <algorithm>
#include <type_traits>
#include <utility>

#include "base/dns_servers.h"
#include "base/key_text.h"
#include "base/link_local.h"
#include "base/long_timeouts.h"
#include "base/option_table.h"
#include "base/packet_overhead.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/transport_config.h"

namespace gossipod::inline v0 {
namespace {

using std::chrono::hours;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Duration duration_max = hours{limits::duration_hours_max};

std::string to_text(std::uint64_t number) { return std::to_string(number); }
using gossipod::to_text;

// The parameter type of the setter that stores a T.
template <class T>
using Parameter = std::conditional_t<std::is_same_v<T, std::string>, std::string_view, T>;

// What each network type implies: memberlist's sets of defaults. Config's own values are those of
// the LAN.
Config defaults_of(NetworkType type) {
  Config config;
  switch (type) {
    case NetworkType::lan:
      break;
    case NetworkType::local:
      config.stream_timeout = seconds{1};
      config.indirect_checks = 1;
      config.retransmit_multiplier = 2;
      config.suspicion_multiplier = 3;
      config.push_pull_interval = seconds{15};
      config.ack_timeout = milliseconds{200};
      config.gossip_interval = milliseconds{100};
      config.gossip_to_the_dead = seconds{15};
      config.witness_timeout = milliseconds{2500};
      break;
    case NetworkType::wan:
      config.stream_timeout = seconds{30};
      config.suspicion_multiplier = 6;
      config.push_pull_interval = seconds{60};
      config.probing_interval = seconds{5};
      config.ack_timeout = seconds{3};
      config.gossip_interval = milliseconds{500};
      config.gossip_nodes = 4;
      config.gossip_to_the_dead = seconds{60};
      config.witness_timeout = seconds{10};
      break;
  }
  return config;
}

}  // namespace

class ConfigCheck {
 public:
  explicit ConfigCheck(const ConfigBuilder& builder)
      : named_{builder.named_},
        config_{defaults_of(named_.network_type.value_or(NetworkType::lan))} {}

  Result<Config> run() {
    if (named_.name.value_or("").empty()) fail("name", "missing: every member needs a unique name");
    imply_detector();
    take_options();
    check_identity();
    check_addresses();
    check_probe();
    switch_part("lha_probe", named_.lha_probe, "health_max_multiplier",
                named_.health_max_multiplier.has_value(), config_.health_max_multiplier);
    switch_part("lha_suspicion", named_.lha_suspicion, "suspicion_max_multiplier",
                named_.suspicion_max_multiplier.has_value(), config_.suspicion_max_multiplier);
    check_keys();
    check_networks();
    check_transports();
    check_claim_fits();
    if (error_) return *std::move(error_);
    return std::move(config_);
  }

 private:
  // The first failure is the one that is told.
  void fail(const char* field, std::string detail) {
    if (error_) return;
    error_ = Error{.code = Errc::invalid_config, .field = field, .detail = std::move(detail)};
  }

  // Copies a named value to its field, and checks it against its range.
  template <class T, class Field>
  void take(const char* field, const std::optional<T>& named, Field& value, options::Range range) {
    if (!named) return;
    value = *named;
    if constexpr (std::is_same_v<T, std::string>) {
      if (std::cmp_less_equal(named->size(), range.most)) return;
      fail(field, to_text(named->size()) + " bytes: must be at most " + std::to_string(range.most));
    } else if constexpr (!std::is_enum_v<T> && !std::is_same_v<T, bool>) {
      const T least = static_cast<T>(range.least), most = static_cast<T>(range.most);
      if ((*named >= least && *named <= most) || (range.or_zero && *named == T{})) return;
      if (range.or_zero && *named > T{} && *named < least) {
        return fail(field,
                    to_text(*named) + ": must be 0, for never, or at least " + to_text(least));
      }
      fail(field, to_text(*named) + ": must be from " + to_text(range.or_zero ? T{} : least) +
                      " to " + to_text(most));
    }
  }

  void take_options() {
    using namespace options;
    using namespace std::chrono_literals;
#define FIELD(field, name, group, range, help) take(#name, named_.name, config_.field, range);
#define DERIVED(...)
#define CUSTOM(...)
#include "base/option_list.inc"
  }

  void check_identity() {
    if (has_control_characters(config_.name)) {
      fail("name", quote(config_.name) + ": must not have control characters");
    }
    if (named_.delegate) {
      config_.delegate_min = named_.delegate->delegate_min;
      config_.delegate_max = named_.delegate->delegate_max;
      config_.delegate_current = named_.delegate->delegate_current;
      if (config_.delegate_min > config_.delegate_current ||
          config_.delegate_current > config_.delegate_max) {
        fail("delegate_versions", to_text(config_.delegate_current) + ": must be from " +
                                      to_text(config_.delegate_min) + " to " +
                                      to_text(config_.delegate_max));
      }
    }
  }

  // An address with an IP in it, and no member's name before it. A host name is refused rather
  // than looked up, and a text that is no address never stands for "all interfaces".
  std::optional<Endpoint> endpoint(const char* field, const std::string& text,
                                   std::uint16_t port_if_none) {
    const Result<HostPort> parsed = parse_host_port(text);
    if (!parsed) {
      fail(field, parsed.error().detail);
      return std::nullopt;
    }
    auto result = Endpoint::from_ip(parsed->host, parsed->port.value_or(port_if_none));
    if (!result) fail(field, quote(parsed->host) + ": must be an IP address");
    if (!parsed->name.empty()) fail(field, quote(text) + ": must not have a name/ prefix");
    if (result) check_one_host(field, *result);
    return result;
  }

  void check_one_host(const char* field, const Endpoint& address) {
    if (!address.is_group()) return;
    fail(field, ip_to_string(address) + ": a multicast or broadcast address");
  }

  void check_addresses() {
    constexpr std::uint16_t default_port = 7946;
    const std::uint16_t port = named_.port.value_or(default_port);
    const std::string addr = named_.addr.value_or("127.0.0.1");
    config_.binds_by_default = !named_.addr && !named_.bind;
    const auto bind = Endpoint::from_ip(addr, port);
    if (names_link_local(addr)) {
      fail("addr", quote(addr) + ": " + link_local_refused);
    } else if (bind) {
      check_one_host("addr", *bind);
      config_.bind = *bind;
    } else {
      fail("addr", quote(addr) + ": must be an IP address");
    }
    if (named_.bind) {
      if (const auto both = endpoint("bind", *named_.bind, port)) {
        config_.bind = *both;
        if (bind && named_.addr && both->ip != bind->ip) {
          fail("addr",
               ip_to_string(*bind) + ": conflicts with bind, which has " + ip_to_string(*both));
        }
        if (named_.port && both->port != port) {
          fail("port", to_text(port) + ": conflicts with bind, which has " + to_text(both->port));
        }
      }
    }
    if (named_.advertise) {
      config_.advertise = endpoint("advertise", *named_.advertise, 0);
      if (config_.advertise && config_.advertise->is_unspecified()) {
        fail("advertise",
             quote(*named_.advertise) + ": other members cannot connect to this address");
      }
    }
  }

  // ack_timeout < indirect_ack_timeout <= probing_interval. What was not named moves out of the way
  // of what was.
  void check_probe() {
    Duration& period = config_.probing_interval;
    Duration& direct = config_.ack_timeout;
    Duration& verdict = config_.indirect_ack_timeout;
    if (error_) return;

    if (!named_.probing_interval) {
      if (named_.indirect_ack_timeout) {
        period = std::max(period, verdict);
      } else if (direct >= period) {
        period = std::min(2 * direct, duration_max);  // others get as long as the direct ack
      }
    }
    if (!named_.indirect_ack_timeout) verdict = period;
    if (!named_.ack_timeout && direct >= verdict) direct = std::max(verdict / 2, Duration{1});

    if (verdict > period) {
      fail("indirect_ack_timeout", to_text(verdict) + ": must be at most the probing_interval, " +
                                       to_text(period) +
                                       " (it counts from the start of the probe)");
    }
    if (direct >= verdict) {
      const bool by_name = named_.indirect_ack_timeout.has_value();
      fail(named_.ack_timeout ? "ack_timeout" : "indirect_ack_timeout",
           to_text(named_.ack_timeout ? direct : verdict) +
               ": the ack_timeout must be less than the " +
               (by_name ? "indirect_ack_timeout, " : "probing_interval, ") + to_text(verdict));
    }
  }

  // Changes the defaults that other options imply. Named values still override them.
  void imply_detector() {
    if (named_.memberlist_detector.value_or(false)) use_memberlist_detector(config_);
    // Who has said how long suspicions last has said it of all.
    if (named_.suspicious_timeout || named_.suspicion_multiplier) {
      config_.witness_timeout = Duration{0};
      config_.flap_damping = false;
    }
  }

  // A part of Lifeguard is off when its multiplier is 1; to say so twice is fine, to contradict
  // oneself is not.
  void switch_part(const char* field, std::optional<bool> on, const std::string& multiplier_field,
                   bool multiplier_named, std::uint32_t& multiplier) {
    if (!on) return;
    if (!*on && !multiplier_named) multiplier = 1;
    if (*on == (multiplier > 1)) return;
    fail(field, std::string{*on ? "on" : "off"} + ": " + multiplier_field + " is " +
                    to_text(multiplier) + "; 1 is off");
  }

  void check_keys() {
    for (const auto& given : named_.keys) {
      if (const auto* bytes = std::get_if<0>(&given)) {
        if (!is_key_size(bytes->size())) {
          fail("key", to_text(bytes->size()) + " bytes: must be 16, 24 or 32");
        }
        config_.keys.push_back(*bytes);
      } else {
        auto key = key_from_text(std::get<1>(given));
        if (key) {
          config_.keys.push_back(*std::move(key));
        } else {
          fail("key", key.error().detail);
        }
      }
    }
    if (config_.refuse_encryption_v0 && config_.protocol_version == 1) {
      fail("refuse_encryption_v0", "on, but protocol version 1 encrypts with it");
    }
    // No step of a roll-out needs this: whoever would be understood by this node is not understood
    // by a peer configured like it.
    if (!config_.keys.empty() && config_.verify_incoming && !config_.verify_outgoing) {
      fail("verify_outgoing", "cannot be off while verify_incoming is on");
    }
  }

  void check_networks() {
    for (const std::string& list : named_.allowed) {
      const auto items = list_items(list);
      // Never "anywhere": somebody meant to say something.
      if (items.empty()) fail("allowed", quote(list) + ": names no network");
      for (const std::string_view text : items) {
        if (auto prefix = Prefix::parse(text)) {
          config_.allowed.push_back(*prefix);
        } else {
          fail("allowed", prefix.error().detail);
        }
      }
    }
    if (named_.dns_servers) {
      auto servers = parse_dns_servers(*named_.dns_servers);
      if (!servers) return fail("dns_servers", servers.error().detail);
      config_.dns_servers = *std::move(servers);
    }
  }

  void check_transports() {
    auto accepted = parse_transports(named_.accept_transports.value_or(""));
    if (!accepted) return fail("accept_transports", accepted.error().detail);
    config_.accept_transports = *std::move(accepted);
    if (const auto checked = check_tls_options(config_); !checked && !error_) {
      error_ = checked.error();
    }
  }

  // Our own alive claim, beside one other message, in its wrapping: or nobody would hear of us but
  // by push-pull.
  void check_claim_fits() {
    std::size_t need = limits::alive_bytes_max - limits::metadata_bytes_max -
                       limits::name_bytes_max + config_.metadata.size() + config_.name.size();
    need += 4 + packet_overhead(config_).total();
    if (config_.packet_bytes >= need) return;
    fail("packet_bytes", to_text(config_.packet_bytes) +
                             ": too small for this member's name, metadata, label and encryption "
                             "overhead: must be at least " +
                             to_text(need));
  }

  const ConfigBuilder::Named& named_;
  Config config_;
  std::optional<Error> error_;
};

Config::~Config() {
  for (std::vector<std::uint8_t>& key : keys) wipe(key);
}

void use_memberlist_detector(Config& config) {
  config.adaptive_ack_timeout = config.early_verdict = config.private_checks = false;
  config.self_doubt = config.refusals = config.verification = false;
  config.staggered_probes = config.flap_damping = false;
  config.bonds = 0;
  config.witness_timeout = Duration{0};
}

// --- ConfigBuilder

ConfigBuilder::Named::~Named() {
  for (auto& key : keys) std::visit([](auto& secret) { wipe(secret); }, key);
}

Result<Config> ConfigBuilder::build() const { return ConfigCheck{*this}.run(); }

#define DERIVED(name, ...)                                                                        \
  ConfigBuilder& ConfigBuilder::with_##name(Parameter<decltype(Named::name)::value_type> value) { \
    named_.name = value;                                                                          \
    return *this;                                                                                 \
  }
#define FIELD(field, ...) DERIVED(__VA_ARGS__)
#define CUSTOM(...)
#include "base/option_list.inc"

ConfigBuilder& ConfigBuilder::with_delegate_versions(std::uint8_t least, std::uint8_t most,
                                                     std::uint8_t current) {
  named_.delegate =
      Versions{.delegate_min = least, .delegate_max = most, .delegate_current = current};
  return *this;
}

ConfigBuilder& ConfigBuilder::with_key(Bytes key) {
  named_.keys.emplace_back(std::in_place_index<0>, key.begin(), key.end());
  return *this;
}

ConfigBuilder& ConfigBuilder::with_key(std::string_view text) {
  named_.keys.emplace_back(std::in_place_index<1>, text);
  return *this;
}

ConfigBuilder& ConfigBuilder::with_allowed(std::string_view cidr) {
  named_.allowed.emplace_back(cidr);
  return *this;
}

}  // namespace gossipod::inline v0
