// The entries of the option tls_server_name: names and patterns that admit a certificate.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <string_view>

namespace gossipod {

// The type of subject alternative name that an entry is compared with. `any` is the entry "*".
enum class TlsNameKind : std::uint8_t { any, dns, ip, uri };

[[nodiscard]] TlsNameKind tls_name_kind(std::string_view entry);

// Checks a whole list. The error is invalid_config.
[[nodiscard]] Result<void> check_tls_names(std::string_view list);

// For a DNS or URI entry that passed the check. "*" stands for the first label of a DNS name, or
// for the rest of a URI's path.
[[nodiscard]] bool matches_tls_name(std::string_view entry, std::string_view name);

}  // namespace gossipod
