// Helpers for domain names in text form.
#pragma once

#include <gossipod/endpoint.h>

#include <optional>
#include <string>
#include <string_view>

namespace gossipod::app::agent::dns {

inline constexpr std::size_t name_length_max = 253;

// Labels of 1 to 63 letters, digits, - and _.
[[nodiscard]] bool is_valid_name(std::string_view name);
// A valid name in which no label starts or ends with -. Resolvers reject other names in answers.
[[nodiscard]] bool is_host_name(std::string_view name);
// Returns "a.b" for "a.b.c" under "c", "" for `parent` itself, and nullopt outside `parent`.
[[nodiscard]] std::optional<std::string_view> relative_name(std::string_view name,
                                                            std::string_view parent);
// "0a000007.addr"
[[nodiscard]] std::string address_name(const Endpoint& endpoint);
// "7.0.0.10.in-addr.arpa"
[[nodiscard]] std::string reverse_name(const Endpoint& endpoint);

}  // namespace gossipod::app::agent::dns
