#include "app/agent/dns/names.h"

#include <format>

#include "app/net/dns_wire.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent::dns {

bool is_valid_name(std::string_view name) {
  std::size_t label = 0;
  for (const char c : lower_case(name)) {
    if (c == '.' && label > 0) {
      label = 0;
      continue;
    }
    const bool allowed = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
    if (!allowed || ++label > dns_label_bytes_max) return false;
  }
  return label > 0 && name.size() <= name_length_max;
}

bool is_host_name(std::string_view name) {
  return is_valid_name(name) && !name.starts_with('-') && !name.ends_with('-') &&
         !name.contains("-.") && !name.contains(".-");
}

std::optional<std::string_view> relative_name(std::string_view name, std::string_view parent) {
  if (!name.ends_with(parent)) return std::nullopt;
  name.remove_suffix(parent.size());
  if (name.empty()) return name;
  if (!name.ends_with('.')) return std::nullopt;
  return name.substr(0, name.size() - 1);
}

std::string address_name(const Endpoint& endpoint) {
  return to_hex(as_text(endpoint.address())) + ".addr";
}

std::string reverse_name(const Endpoint& endpoint) {
  const bool v4 = endpoint.is_v4();
  std::string name = v4 ? "in-addr.arpa" : "ip6.arpa";
  for (const std::uint8_t byte : endpoint.address())
    name.insert(0, v4 ? std::format("{}.", byte) : std::format("{:x}.{:x}.", byte & 15, byte >> 4));
  return name;
}

}  // namespace gossipod::app::agent::dns
