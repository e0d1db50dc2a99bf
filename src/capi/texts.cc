#include "capi/texts.h"

#include <gossipod/limits.h>

#include <cstring>

namespace gossipod::capi {

Result<std::string_view> text_of(const void* text, std::size_t size, const TextRule& rule) {
  if (text == nullptr) {
    if (size == 0) return std::string_view{};
    return Error{rule.absent, rule.field, "the pointer is NULL"};
  }
  const auto* const first = static_cast<const char*>(text);
  if (size == GOSSIPOD_TEXT) size = std::strlen(first);
  if (size <= rule.most) return std::string_view{first, size};
  return Error{rule.too_long, rule.field,
               std::to_string(size) + " bytes: must be at most " + std::to_string(rule.most)};
}

Result<std::string_view> option_of(const char* text, std::size_t size, const char* option) {
  return text_of(text, size,
                 {option, limits::user_message_max, Errc::invalid_config, Errc::invalid_config});
}

Result<std::string_view> member_of(const char* name, std::size_t size) {
  return text_of(name, size,
                 {"member", limits::name_bytes_max, Errc::unknown_member, Errc::unknown_member});
}

Result<std::string_view> message_of(const void* data, std::size_t size) {
  return text_of(data, size, {"data", limits::user_message_max});
}

Result<std::string_view> metadata_of(const void* data, std::size_t size) {
  return text_of(data, size, {"metadata", limits::metadata_bytes_max});
}

Result<std::vector<std::string>> seeds_of(const char* const* seeds, std::size_t count) {
  std::vector<std::string> copies;
  if (count == 0) return copies;
  if (seeds == nullptr) return Error{Errc::invalid_address, "seeds", "the pointer is NULL"};
  for (std::size_t at = 0; at < count; ++at) {
    if (seeds[at] == nullptr) {
      return Error{Errc::invalid_address, "seeds", "element " + std::to_string(at) + " is NULL"};
    }
    copies.emplace_back(seeds[at]);
  }
  return copies;
}

Result<Endpoint> endpoint_of(const char* address) {
  const auto wrong = [](const char* why) { return Error{Errc::invalid_address, "address", why}; };
  if (address == nullptr) return wrong("the pointer is NULL");
  const Result<HostPort> parsed = parse_host_port(address);
  if (!parsed) return parsed.error();
  if (!parsed->name.empty()) return wrong("must not have a name/ prefix");
  if (!parsed->port) return wrong("must include a port, such as 10.0.0.1:7946");
  const auto endpoint = Endpoint::from_ip(parsed->host, *parsed->port);
  if (!endpoint) return wrong("must be an IP address and a port, such as 10.0.0.1:7946");
  return *endpoint;
}

}  // namespace gossipod::capi
