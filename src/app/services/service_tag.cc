#include "app/services/service_tag.h"

#include <algorithm>
#include <array>
#include <set>
#include <tuple>
#include <utility>

#include "app/net/addresses.h"
#include "app/services/run_protocol.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

// Both in the order of ServiceHealth.
constexpr std::array<std::string_view, 4> health_names{"starting", "passing", "failing",
                                                       "maintenance"};
constexpr std::string_view health_letters = "spfm";
constexpr std::string_view host_maintenance_entry = "*";
constexpr std::size_t label_bytes_max = 63;

char health_letter(const Service& service) {
  return health_letters.at(static_cast<std::size_t>(service.health));
}

// Commas and control characters are escaped for event handlers, which get a member's tags in a
// comma-separated list and in their environment.
std::string encode_service_tags(const Service& service) {
  constexpr std::string_view reserved = "%+:;,\x7f";
  std::string text;
  for (const std::string& tag : service.tags) {
    text += '+';
    for (const char c : tag) {
      if (static_cast<unsigned char>(c) < ' ' || reserved.contains(c)) {
        text.append("%").append(to_hex({&c, 1}));
      } else {
        text += c;
      }
    }
  }
  return text;
}

std::string encode_address_fields(const ServiceList& list, std::string_view name) {
  std::string text;
  for (const Service& service : list.services) {
    if (service.name != name || service.address.empty()) continue;
    std::string address = service.address;
    std::ranges::replace(address, ':', '~');
    text += ":@" + address + '/' + std::to_string(service.port) + '/' + health_letter(service) +
            encode_service_tags(service);
  }
  return text;
}

// `text` is empty or starts with "+".
bool decode_service_tags(std::string_view text, std::vector<std::string>& tags) {
  while (!text.empty()) {
    const std::string_view part = text.substr(1, text.find('+', 1) - 1);
    auto tag = percent_decoded(part);
    if (!tag || tag->empty()) return false;
    tags.push_back(*std::move(tag));
    text.remove_prefix(1 + part.size());
  }
  return true;
}

// A canonical IP address, or a lowercase host name without a trailing dot.
bool is_canonical_address(std::string_view address) {
  if (const auto ip = Endpoint::from_ip(address, 0)) return ip_to_string(*ip) == address;
  return is_host_name(address) && lower_case(address) == address;
}

std::optional<Service> decode_service(std::string_view name, std::string_view port_text,
                                      std::string_view letter) {
  const auto port = parse_port(port_text);
  const std::size_t health = letter.size() == 1 ? health_letters.find(letter) : std::string::npos;
  if (!is_service_name(name) || (!port && port_text != "0") || health == std::string::npos)
    return std::nullopt;
  return Service{std::string{name}, port.value_or(0), static_cast<ServiceHealth>(health)};
}

std::optional<Service> decode_address_field(std::string_view name, std::string_view field) {
  std::string address{take_until(field, '/')};
  std::ranges::replace(address, '~', ':');
  const std::string_view port = take_until(field, '/');
  const std::string_view letter = field.substr(0, field.find('+'));
  auto service = decode_service(name, port, letter);
  if (!service || !is_canonical_address(address) ||
      !decode_service_tags(field.substr(letter.size()), service->tags))
    return std::nullopt;
  service->address = std::move(address);
  return service;
}

bool decode_entry(std::string_view entry, ServiceList& list) {
  const std::string_view name = take_until(entry, ':');
  const std::string_view port = take_until(entry, ':');
  auto own = decode_service(name, port, take_until(entry, ':'));
  if (!own) return false;
  bool placeholder = false, is_role = false;
  while (!entry.empty()) {
    const std::string_view field = take_until(entry, ':');
    if (field == "-") placeholder = true;
    if (field == "r") is_role = true;
    if (field.starts_with('+') && !decode_service_tags(field, own->tags)) return false;
    if (!field.starts_with('@')) continue;
    auto other = decode_address_field(name, field.substr(1));
    if (!other) return false;
    list.services.push_back(*std::move(other));
  }
  if (placeholder) return true;
  if (is_role) list.role = name;
  list.services.push_back(*std::move(own));
  return true;
}

}  // namespace

std::string_view tag_value(const serf::Tags& tags, std::string_view name) {
  const auto tag = tags.find(name);
  return tag == tags.end() ? std::string_view{} : tag->second;
}

std::string tags_text(const serf::Tags& tags) {
  std::string text;
  for (const auto& [key, value] : tags)
    text.append(text.empty() ? "" : ",").append(key).append("=").append(value);
  return text;
}

std::string_view health_name(ServiceHealth health) {
  return health_names.at(static_cast<std::size_t>(health));
}

std::string encode_services(const ServiceList& list) {
  std::string text{list.host_maintenance ? host_maintenance_entry : ""};
  std::set<std::string_view> names;
  for (const Service& service : list.services) {
    if (!service.address.empty()) continue;
    if (!text.empty()) text += ';';
    text += service.name + ':' + std::to_string(service.port) + ':' + health_letter(service);
    if (service.name == list.role) text += ":r";
    if (!service.tags.empty()) text += ':' + encode_service_tags(service);
    if (names.insert(service.name).second) text += encode_address_fields(list, service.name);
  }
  for (const Service& service : list.services) {
    if (!names.insert(service.name).second) continue;
    if (!text.empty()) text += ';';
    text += service.name + ":0:s:-" + encode_address_fields(list, service.name);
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
    if (!decode_entry(entry, list)) return std::nullopt;
  }
  // The order must not depend on which entry carries an instance.
  std::ranges::stable_sort(list.services, {}, [](const Service& service) {
    return service.address.empty() ? std::string_view{} : service.name;
  });
  std::set<std::tuple<std::string_view, std::uint16_t, std::string_view>> seen;
  for (const Service& service : list.services) {
    if (!seen.emplace(service.name, service.port, service.address).second) return std::nullopt;
  }
  return list;
}

MemberServices services_of(const serf::Tags& tags, RoleTags role) {
  auto list = decode_services(tag_value(tags, services_tag));
  MemberServices member{.malformed = !list};
  if (list) member.services = std::move(list->services);
  if (tag_value(tags, "health") == "failing") member.host = ServiceHealth::failing;
  if (list && list->host_maintenance) member.host = ServiceHealth::maintenance;

  const std::string name = lower_case(tag_value(tags, role.service));
  const auto port = parse_port(tag_value(tags, role.port));
  const auto entries = std::ranges::count(member.services, name, &Service::name);
  if (!name.empty() && (entries == 0 || (entries == 1 && list && list->role == name))) {
    if (entries == 0) member.services.push_back({name, 0, ServiceHealth::passing});
    Service& service = *std::ranges::find(member.services, name, &Service::name);
    // A drain adds the entry of a tied member, and must not give the role a port.
    service.port = port.value_or(tags.contains(agent_tag) ? 0 : service.port);
    member.role = Service{name, service.port};
  }
  for (Service& service : member.services) {
    if (member.host != ServiceHealth::passing && service.health != ServiceHealth::maintenance)
      service.health = member.host;
  }
  return member;
}

void clear_own_address(std::vector<Service>& services, const Endpoint& member) {
  const std::string own = ip_to_string(member);
  if (std::ranges::count(services, own, &Service::address) == 0) return;
  std::set<std::pair<std::string, std::uint16_t>> seen;
  for (Service& service : std::exchange(services, {})) {
    if (service.address == own) service.address.clear();
    if (!service.address.empty() || seen.emplace(service.name, service.port).second)
      services.push_back(std::move(service));
  }
}

bool has_tags(const Service& service, std::span<const std::string> wanted) {
  return std::ranges::all_of(wanted, [&](const std::string& tag) {
    return std::ranges::count(service.tags, lower_case(tag), lower_case) > 0;
  });
}

std::string service_host(const Service& service, const Endpoint& member) {
  return service.address.empty() ? ip_to_string(member) : service.address;
}

std::string host_with_port(const std::string& host, std::uint16_t port) {
  const bool v6 = host.contains(':');
  return (v6 ? '[' + host + ']' : host) + ':' + std::to_string(port);
}

bool is_service_name(std::string_view name) {
  const auto is_plain = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
  return !name.empty() && name.size() <= label_bytes_max && is_plain(name.front()) &&
         is_plain(name.back()) &&
         std::ranges::all_of(name, [&](char c) { return is_plain(c) || c == '-' || c == '_'; });
}

std::optional<std::uint16_t> parse_port(std::string_view text) {
  const auto port = parse_number<std::uint16_t>(text);
  return port == 0 ? std::nullopt : port;
}

}  // namespace gossipod::app
