#include "app/agent/config/node_setup.h"

#include <format>
#include <optional>
#include <utility>

#include "app/agent/config/default_paths.h"
#include "app/agent/config/member_keys.h"
#include "app/agent/config/problems.h"
#include "app/agent/config/tag_store.h"
#include "app/net/addresses.h"
#include "base/key_text.h"

namespace gossipod::app::agent {
namespace {

constexpr serf::Coalescing serf_coalescing{std::chrono::seconds{3}, std::chrono::seconds{1}};

// `credentials`, from GOSSIPOD_KEY or systemd, are used if the settings provide no key. With
// `read_only`, no file is created. Appends to `warnings`.
Result<MemberKeys> startup_keys(const Settings& settings, const Keyring& credentials,
                                bool read_only, std::vector<std::string>& warnings) {
  Keyring configured = credentials;
  if (!settings.encrypt_key.empty()) {
    const auto key = key_from_text(settings.encrypt_key, KeySyntax::base64);
    if (!key)
      return settings.complaint("encrypt_key", "Invalid encryption key: " + key.error().detail);
    configured = {*key};
  }
  constexpr std::string_view credential = "a key from GOSSIPOD_KEY or the credential gossipod.key";
  if (!credentials.empty() && credentials != configured)
    warnings.push_back(
        std::format("Warning: {} is ignored, because encrypt_key is set", credential));

  auto member =
      member_keys(configured,
                  {settings.keyring_file, "keyring_file", default_state_path(settings, "keys"),
                   settings.encrypt_key.empty() ? credential : "encrypt_key", settings.node_name},
                  read_only);
  if (!member) return setup_error(member.error());
  if (!member->notice.empty()) warnings.push_back("Warning: " + member->notice);
  return member;
}

Result<Endpoint> bind_address(const Settings& settings) {
  auto bind = resolve(settings.bind, default_gossip_port);
  if (!bind) return settings.complaint("bind", "Invalid bind address: " + to_string(bind.error()));
  if (settings.interface.empty()) return bind;

  const auto interface = find_interface(settings.interface);
  if (!interface) {
    return settings.complaint("interface",
                              "Invalid network interface: " + to_string(interface.error()));
  }
  for (const Endpoint& address : interface->addresses) {
    const bool link_local =
        address.is_link_local() || ip_to_string(address).starts_with("169.254.");
    if (bind->is_unspecified() ? !link_local : address.ip == bind->ip)
      return Endpoint{address.ip, bind->port};
  }
  return settings.complaint(
      "interface",
      bind->is_unspecified()
          ? std::format("Failed to find usable address for interface '{}'", settings.interface)
          : std::format("Interface '{}' has no '{}' address", settings.interface,
                        ip_to_string(*bind)));
}

// Returns nullopt if the node is to choose its address. Port 0 stands for the bound port. Blocks
// while it resolves a host name.
Result<std::optional<Endpoint>> advertised_address(const Settings& settings, const Endpoint& bind) {
  using Choice = std::optional<Endpoint>;
  const auto invalid = [&](const Error& error) {
    return settings.complaint("advertise", "Invalid advertise address: " + to_string(error));
  };
  if (settings.advertise.empty()) return Choice{};
  const auto parts = parse_host_port(with_plain_host(settings.advertise));
  if (!parts) return invalid(parts.error());
  const auto given = resolve(settings.advertise, bind.port);
  if (!given) return invalid(given.error());
  if (!given->is_unspecified()) return Choice{*given};

  // No peer can connect to 0.0.0.0 or ::, although Serf's help shows it. Only a port counts.
  if (!parts->port || given->port == 0 || given->port == bind.port) return Choice{};
  const Choice own = bind.is_unspecified() ? first_own_address(bind) : bind;
  if (!own) return invalid({Errc::invalid_address, "", "this host has no usable address"});
  return Choice{Endpoint{own->ip, given->port}};
}

// Also sets the warnings and the keyring's hooks in `setup`.
Result<Config> swim_config(const Settings& settings, const Keyring& credentials, bool read_only,
                           NodeSetup& setup) {
  Problems problems;
  const auto bind = bind_address(settings);
  problems.check(bind);
  const auto advertised = advertised_address(settings, bind.value_or(Endpoint{}));
  problems.check(advertised);
  const auto keys =
      startup_keys(settings, credentials, read_only || !problems.empty(), setup.warnings);
  problems.check(keys);
  if (!problems.empty()) return problems.error();
  ConfigBuilder builder = settings.config_builder().value_or(ConfigBuilder{});  // checked earlier
  // The tags replace the metadata, and can grow at run time: packet_bytes must leave room for them.
  builder.with_metadata(std::string(limits::metadata_bytes_max, ' '));
  builder.with_name(settings.node_name)
      .with_bind(to_string(*bind))
      .with_compression(settings.enable_compression)
      .with_reconnect_interval(settings.reconnect_interval)
      .with_reconnect_timeout(settings.reconnect_timeout);
  if (*advertised) builder.with_advertise(to_string(**advertised));
  for (const auto& key : keys->keys) builder.with_key(Bytes{key});
  setup.options.keyring_writer = keys->writer;
  setup.keys_on_event = keys->on_event;
  auto config = builder.build();
  if (!config) return start_error(settings, config.error());
  return config;
}

}  // namespace

Result<NodeSetup> node_setup(const Settings& settings, const Keyring& credentials, bool read_only) {
  Problems problems;
  if (settings.protocol < 2 || settings.protocol > 5) {
    problems.add(start_error(
        settings, {Errc::invalid_config, "protocol",
                   std::format("version '{}' must be in range: [2, 5]", settings.protocol)}));
  }
  const auto tags = TagStore{settings}.restore(settings.tags);
  if (!tags) problems.add(setup_error(tags.error()));
  NodeSetup setup;
  const auto config = swim_config(settings, credentials, read_only || !problems.empty(), setup);
  problems.check(config);
  if (!problems.empty()) return problems.error();
  for (const std::string& path : {settings.keyring_file, settings.tags_file}) {
    if (!is_read_only(path)) continue;
    setup.warnings.push_back(
        std::format("Warning: '{}' is not writable, so changes to it will be refused", path));
  }

  setup.config = *config;
  setup.has_credentials = !credentials.empty();
  serf::Options& options = setup.options;
  options.tags = *tags;
  options.protocol = static_cast<std::uint8_t>(settings.protocol);
  options.broadcast_timeout = settings.broadcast_timeout;
  options.tombstone_timeout = settings.tombstone_timeout;
  options.user_event_size_limit = static_cast<std::size_t>(settings.user_event_size_limit);
  options.query_size_limit = static_cast<std::size_t>(settings.query_size_limit);
  options.query_response_size_limit = static_cast<std::size_t>(settings.query_response_size_limit);
  options.member_coalescing = serf_coalescing;
  options.user_coalescing = serf_coalescing;
  options.coordinates = !settings.disable_coordinates;
  options.resolve_name_conflicts = !settings.disable_name_resolution;
  options.validate_node_names = settings.validate_node_names;
  if (settings.has_snapshot()) options.snapshot_path = settings.snapshot_path;
  options.rejoin_after_leave = settings.rejoin_after_leave;
  options.retry_seeds = false;  // the Joiner retries as configured, and `join` tries once
  return setup;
}

Error start_error(const Settings& settings, const Error& refusal) {
  std::string what = "Failed to start the Serf agent: Error creating Serf: " + to_string(refusal);
  if (refusal.field == "tags" && !settings.tags_file.empty())
    what += " ('" + settings.tags_file + "')";
  return settings.complaint(refusal.field == "name" ? "node_name" : refusal.field, std::move(what));
}

}  // namespace gossipod::app::agent
