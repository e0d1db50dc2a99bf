#include "app/services/service_tag.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "base/text.h"

namespace gossipod::app {
namespace {

// Both in the order of ServiceHealth.
constexpr std::array<std::string_view, 4> health_names{"starting", "passing", "failing",
                                                       "maintenance"};
constexpr std::string_view health_letters = "spfm";
constexpr std::string_view host_maintenance_entry = "*";

std::optional<Service> decode_service(std::string_view entry) {
  const std::string_view name = take_until(entry, ':');
  const std::string_view port_text = take_until(entry, ':');
  const std::string_view letter = take_until(entry, ':');
  const auto port = parse_port(port_text);
  const std::size_t health = letter.size() == 1 ? health_letters.find(letter) : std::string::npos;
  if (!is_service_name(name) || (!port && port_text != "0") || health == std::string::npos)
    return std::nullopt;
  return Service{std::string{name}, port.value_or(0), static_cast<ServiceHealth>(health)};
}

std::string_view tag_value(const serf::Tags& tags, std::string_view name) {
  const auto tag = tags.find(name);
  return tag == tags.end() ? std::string_view{} : tag->second;
}

}  // namespace

std::string_view health_name(ServiceHealth health) {
  return health_names.at(static_cast<std::size_t>(health));
}

std::string encode_services(const ServiceList& list) {
  std::string text{list.host_maintenance ? host_maintenance_entry : ""};
  for (const Service& service : list.services) {
    if (!text.empty()) text += ';';
    text += service.name + ':' + std::to_string(service.port) + ':' +
            health_letters.at(static_cast<std::size_t>(service.health));
  }
  return text;
}

std::optional<ServiceList> decode_services(std::string_view text) {
  ServiceList list;
  while (!text.empty()) {
    const std::string_view entry = take_until(text, ';');
    if (entry.substr(0, entry.find(':')) == host_maintenance_entry) {
      list.host_maintenance = true;
      continue;
    }
    auto service = decode_service(entry);
    if (!service) return std::nullopt;
    const auto is_same = [&](const Service& other) {
      return other.name == service->name && other.port == service->port;
    };
    if (std::ranges::any_of(list.services, is_same)) return std::nullopt;
    list.services.push_back(*std::move(service));
  }
  return list;
}

MemberServices services_of(const serf::Tags& tags, RoleTags role) {
  auto list = decode_services(tag_value(tags, services_tag));
  MemberServices member{.malformed = !list};
  if (list) member.services = std::move(list->services);
  if (tag_value(tags, "health") == "failing") member.host = ServiceHealth::failing;
  if (list && list->host_maintenance) member.host = ServiceHealth::maintenance;

  std::string name = lower_case(tag_value(tags, role.service));
  if (!name.empty() && std::ranges::count(member.services, name, &Service::name) == 0) {
    member.services.push_back({std::move(name), parse_port(tag_value(tags, role.port)).value_or(0),
                               ServiceHealth::passing});
  }
  for (Service& service : member.services) {
    if (member.host != ServiceHealth::passing && service.health != ServiceHealth::maintenance)
      service.health = member.host;
  }
  return member;
}

bool is_service_name(std::string_view name) {
  constexpr std::size_t label_bytes_max = 63;
  const auto is_plain = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
  return !name.empty() && name.size() <= label_bytes_max && is_plain(name.front()) &&
         is_plain(name.back()) &&
         std::ranges::all_of(name, [&](char c) { return is_plain(c) || c == '-' || c == '_'; });
}

std::optional<std::uint16_t> parse_port(std::string_view text) {
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), port);
  if (error != std::errc{} || end != text.end() || port == 0) return std::nullopt;
  return port;
}

}  // namespace gossipod::app
