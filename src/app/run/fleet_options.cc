#include "app/run/fleet_options.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <utility>

#include "app/options/cli.h"
#include "app/services/run_protocol.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

Error fleet_error(std::string option, std::string_view value, std::string_view why) {
  return {Errc::invalid_config, std::move(option),
          "\"" + escaped(value) + "\" " + std::string{why}};
}

Result<void> add_fleet_tag(serf::Tags& tags, const std::string& option, std::string_view text) {
  const std::size_t mark = text.find('=');
  const std::string_view key = text.substr(0, mark);
  // Other tags may hold any text, but here a second "=" means that two tags ran together.
  const bool is_plain = option == "--meta" || key == RoleTags{}.service || key == RoleTags{}.port;
  if (key.empty() || mark == std::string_view::npos || (is_plain && text.rfind('=') != mark)) {
    return fleet_error(option, text, "is not one tag; write --tag KEY=VALUE for each tag");
  }
  if (key == services_tag) return fleet_error(option, key, "is reserved; use --service NAME:PORT");
  tags[std::string{key}] = text.substr(mark + 1);
  return {};
}

Result<serf::Tags> parse_fleet_tags(std::string_view metadata,
                                    const std::vector<std::string>& texts) {
  serf::Tags tags;
  while (!metadata.empty()) {
    const auto added = add_fleet_tag(tags, "--meta", trimmed(take_until(metadata, ',')));
    if (!added) return added.error();
  }
  for (const std::string& text : texts) {
    if (const auto added = add_fleet_tag(tags, "--tag", text); !added) return added.error();
  }
  return tags;
}

// `roles` holds the service that the role and port tags describe, if any.
Result<Service> parse_fleet_service(std::string_view text, const std::vector<Service>& roles) {
  const std::size_t colon = text.find(':');
  if (text.contains(',')) {
    return fleet_error("--service", text, "has a comma; repeat the flag for each service");
  }
  Service service{.name = lower_case(text.substr(0, colon))};
  if (!is_service_name(service.name)) {
    return fleet_error("--service", text, "has an invalid name; " + std::string{service_name_rule});
  }
  if (colon != std::string_view::npos) {
    const auto port = parse_port(text.substr(colon + 1));
    if (!port) return fleet_error("--service", text, "needs a port from 1 to 65535: web:8080");
    service.port = *port;
  } else if (!roles.empty() && roles.front().name == service.name) {
    service.port = roles.front().port;
  }
  return service;
}

Result<std::vector<Service>> parse_fleet_services(const std::vector<std::string>& texts,
                                                  const serf::Tags& tags, bool has_check) {
  const std::vector<Service> roles = services_of(tags).services;
  std::vector<Service> services;
  for (const std::string& text : texts) {
    auto service = parse_fleet_service(text, roles);
    if (!service) return service.error();
    if (std::ranges::count(services, *service) > 0) {
      return fleet_error("--service", text, "is given twice; remove one");
    }
    services.push_back(*std::move(service));
  }
  for (const Service& role : roles) {  // the check applies to this service too
    const bool listed = std::ranges::count(services, role.name, &Service::name) > 0;
    if (has_check && !listed && is_service_name(role.name)) services.push_back(role);
  }
  return services;
}

// The name of the role, if agents with another dns_port_tag may give it a different port.
std::string role_with_port_tag(const std::vector<std::string>& texts, const serf::Tags& tags,
                               bool tied) {
  const std::string name = services_of(tags).role.name;
  const bool has_other_port = std::ranges::any_of(
      tags, [](const auto& tag) { return tag.first != RoleTags{}.port && parse_port(tag.second); });
  const bool is_explicit = std::ranges::any_of(
      texts, [&](const std::string& text) { return lower_case(text).starts_with(name + ':'); });
  return (tied || has_other_port) && !is_explicit ? name : "";
}

}  // namespace

void FleetArguments::declare(CLI::App& app) {
  app.add_flag("--fleet", fleet_, "Be a member of a fleet of gossipod or Serf agents");
  app.add_option("--tag", tags_, "Tag of the member. Implies --fleet. Repeatable")
      ->type_name("KEY=VALUE")
      ->allow_extra_args(false);
  app.add_option("--service", services_, "Service to advertise. Implies --fleet. Repeatable")
      ->type_name("NAME[:PORT]")
      ->allow_extra_args(false);
  add_optional(
      app, "--agent", agent_,
      "Name of this host's agent, whose maint command then drains this member. Implies --fleet")
      ->type_name("NAME");
  add_optional(app, "--keyring-file", keyring_file_,
               "With --fleet: file that keeps rotated keys, instead of the state folder")
      ->type_name("FILE");
}

Result<std::optional<FleetOptions>> FleetArguments::options(std::string_view metadata,
                                                            bool has_check) const {
  if (keyring_file_ && keyring_file_->empty()) {
    return Error{Errc::invalid_config, "--keyring-file", "is empty"};
  }
  if (agent_ && agent_->empty()) return Error{Errc::invalid_config, "--agent", "is empty"};
  if (!enabled()) {
    if (!keyring_file_) return std::optional<FleetOptions>{};
    return Error{Errc::invalid_config, "--keyring-file",
                 "needs --fleet; a plain member reads its keys from --key-file"};
  }
  const auto tags = parse_fleet_tags(metadata, tags_);
  if (!tags) return tags.error();
  const auto services = parse_fleet_services(services_, *tags, has_check);
  if (!services) return services.error();
  FleetOptions options{{*tags, *services, role_with_port_tag(services_, *tags, agent_.has_value())},
                       keyring_file_.value_or(""),
                       agent_.value_or("")};
  if (agent_) options.tags.given[std::string{agent_tag}] = *agent_;
  // Without an agent, the tags take precedence over the mark of the role.
  if (!agent_ && !options.tags.check_size()) options.tags.role.clear();
  if (!options.tags.check_size()) {
    return Error{Errc::invalid_config, tags->empty() ? "--service" : "--tag",
                 "the tags, the services and their health need more than " +
                     std::to_string(limits::metadata_bytes_max) + " bytes; remove or shorten some"};
  }
  return std::optional{std::move(options)};
}

}  // namespace gossipod::app
