#include "app/agent/config/listeners.h"

#include <algorithm>
#include <format>
#include <string>
#include <utility>
#include <vector>

#include "app/agent/config/paths.h"
#include "app/agent/config/problems.h"
#include "app/net/addresses.h"
#include "app/net/socket_address.h"

namespace gossipod::app::agent {
namespace {

// A TCP port or a file that a setting needs for itself.
struct Reservation {
  std::string key{};
  std::optional<Endpoint> endpoint{};
  std::string path{};

  [[nodiscard]] bool includes(const Reservation& other) const {
    if (!endpoint || !other.endpoint) return is_same_path(path, other.path);
    if (endpoint->port == 0 || endpoint->port != other.endpoint->port) return false;
    const bool dual_stack = !endpoint->is_v4() || key == "bind" || key == "rpc_addr";
    return endpoint == other.endpoint ||
           (endpoint->is_unspecified() && (dual_stack || other.endpoint->is_v4()));
  }
};

Reservation literal_reservation(const std::string& address) {
  constexpr std::string_view scheme = "unix:";
  if (address.starts_with(scheme)) return {.path = address.substr(scheme.size())};
  const auto parts = parse_host_port(with_plain_host(loopback_by_default(address)));
  if (!parts || !parts->name.empty()) return {};
  return {.endpoint = Endpoint::from_ip(parts->host == "localhost" ? "127.0.0.1" : parts->host,
                                        parts->port.value_or(0))};
}

void drop_included_addresses(std::vector<std::string>& addresses) {
  std::vector<std::pair<std::string, Reservation>> kept;
  for (const std::string& address : addresses) {
    const Reservation next = literal_reservation(address);
    const auto includes_next = [&](const auto& each) {
      return each.second.includes(next) || (!next.endpoint && each.first == address);
    };
    if (std::ranges::any_of(kept, includes_next)) continue;
    std::erase_if(kept, [&](const auto& each) { return next.includes(each.second); });
    kept.emplace_back(address, next);
  }
  addresses.clear();
  for (const auto& each : kept) addresses.push_back(each.first);
}

std::vector<Reservation> reservations_of(const Settings& settings, Problems& problems) {
  std::vector<Reservation> all;
  const auto listen = [&](const std::string& key, const std::string& text) {
    if (const auto resolved = SocketAddress::resolve(text)) {
      const SocketAddress& address = resolved->front();
      all.push_back({key, address.endpoint(), address.is_unix() ? address.path() : ""});
    } else {
      const std::string what =
          key.starts_with("rpc") ? "Error starting RPC listener" : "Invalid " + key;
      problems.add(settings.complaint(key, what + ": " + to_string(resolved.error())));
    }
  };
  listen("rpc_addr", settings.rpc_addr);
  if (!settings.rpc_socket.empty()) listen("rpc_socket", "unix:" + settings.rpc_socket);
  for (const std::string& text : settings.http_addr) listen("http_addr", loopback_by_default(text));
  for (const std::string& text : settings.dns_addr) listen("dns_addr", loopback_by_default(text));
  for (const auto& [key, member] : state_file_settings) {
    if (settings.*member != "/dev/null") all.push_back({.key = key, .path = settings.*member});
  }
  return all;
}

}  // namespace

void merge_listeners(Settings& settings) {
  if (is_same_path(literal_reservation(settings.rpc_addr).path, settings.rpc_socket))
    settings.rpc_socket.clear();
  drop_included_addresses(settings.http_addr);
  drop_included_addresses(settings.dns_addr);
}

Result<void> check_listeners(const Settings& settings, const std::optional<Endpoint>& gossip) {
  Problems problems;
  std::vector<Reservation> earlier{{"bind", gossip}};
  for (const Reservation& next : reservations_of(settings, problems)) {
    const auto other = std::ranges::find_if(earlier, [&](const Reservation& each) {
      return each.includes(next) || next.includes(each);
    });
    if (other != earlier.end()) {
      const std::string what = next.endpoint ? std::format("port {}", next.endpoint->port)
                                             : std::format("'{}'", next.path);
      problems.add(settings.invalid(
          next.key, std::format("{} is also used by {}; change one of them", what, other->key)));
    }
    earlier.push_back(next);
  }
  return problems.result();
}

}  // namespace gossipod::app::agent
