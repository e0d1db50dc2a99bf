#include "cluster/join/seeds.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "base/text.h"

namespace gossipod::cluster {
namespace {

// Ours, whatever the user's locale says.
bool is_digit(char c) { return c >= '0' && c <= '9'; }

// Why that is no name of a host; null if it is one. A dot at its end means: as it is, without the
// search domains of the system.
const char* flaw(std::string_view host) {
  constexpr std::size_t label_bytes_max = 63;  // DNS's
  if (host.ends_with('.')) host.remove_suffix(1);
  if (host.size() > limits::host_name_bytes_max) return "the host name is too long";
  std::string_view last;
  for (std::string_view rest = host;;) {
    const std::size_t dot = rest.find('.');
    last = rest.substr(0, dot);
    if (last.empty()) return "an empty part in the host name";
    if (last.size() > label_bytes_max) return "a part of the host name is longer than 63 bytes";
    const bool fine = std::ranges::all_of(
        last, [](char c) { return is_letter(c) || is_digit(c) || c == '-' || c == '_'; });
    if (!fine) return "a host name may contain only letters, digits, - and _";
    if (dot == std::string_view::npos) break;
    rest.remove_prefix(dot + 1);
  }
  // No top level domain is a number; some resolvers would make an address of it all the same.
  if (std::ranges::all_of(last, is_digit)) return "neither an IP address nor a host name";
  return nullptr;
}

// What stands before the name says whose it is; it is taken away.
runtime::NameOf take_kind(std::string& host) {
  using runtime::NameOf;
  constexpr std::array<std::pair<std::string_view, NameOf>, 3> kinds{{
      {"dns+", NameOf::host},
      {"dnssrv+", NameOf::service},
      {"dnssrvnoa+", NameOf::service_by_host},
  }};
  for (const auto& [prefix, kind] : kinds) {
    if (!host.starts_with(prefix)) continue;
    host.erase(0, prefix.size());
    return kind;
  }
  return runtime::NameOf::host;
}

Result<Place> find_place(HostPort parsed, std::string_view address, std::uint16_t port) {
  const auto wrong = [&](const char* why) {
    return Error{Errc::invalid_address, std::string{address}, why};
  };
  const runtime::NameOf kind = take_kind(parsed.host);
  if (parsed.port == 0) return wrong("the port must not be 0");
  const bool is_host = kind == runtime::NameOf::host;
  const std::uint16_t at = parsed.port.value_or(is_host ? port : 0);
  // By definition, wherever we run and whatever can be looked up there.
  const std::string host = is_host && parsed.host == "localhost" ? "127.0.0.1" : parsed.host;
  if (const auto endpoint = Endpoint::from_ip(host, at)) {
    if (!is_host) return wrong("an SRV lookup needs a DNS name");
    if (endpoint->is_unspecified() || endpoint->is_group()) return wrong("not a unicast address");
    return Place{{}, *endpoint, kind};
  }
  if (const char* why = flaw(host)) return wrong(why);
  Place place{host, {}, kind};
  place.endpoint.port = at;
  return place;
}

}  // namespace

Seed parse_seed(std::string_view address, std::uint16_t default_port) {
  constexpr std::string_view self_suffix = "+self";
  const bool may_be_self = address.ends_with(self_suffix);
  if (may_be_self) address.remove_suffix(self_suffix.size());
  auto parsed = parse_host_port(address);
  if (!parsed) return {std::string{address}, {}, parsed.error()};
  // A template may reuse the bind address as a seed.
  if (const auto ip = Endpoint::from_ip(parsed->host, 0); may_be_self && ip && ip->is_unspecified())
    parsed->host = ip->is_v4() ? "127.0.0.1" : "::1";
  auto place = find_place(*parsed, address, default_port);
  return {std::string{address}, std::move(parsed->name), std::move(place), may_be_self};
}

}  // namespace gossipod::cluster
