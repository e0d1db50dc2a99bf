#include "base/tls_names.h"

#include <gossipod/endpoint.h>

#include <algorithm>
#include <string>

#include "base/text.h"

namespace gossipod {
namespace {

bool is_tls_name_pattern(std::string_view entry) {
  if (std::ranges::count(entry, '*') != 1) return false;
  if (tls_name_kind(entry) == TlsNameKind::dns) return entry.starts_with("*.") && entry.size() > 2;
  return entry.ends_with("/*") && !entry.ends_with("//*");
}

}  // namespace

TlsNameKind tls_name_kind(std::string_view entry) {
  if (entry == "*") return TlsNameKind::any;
  if (Endpoint::from_ip(entry, 0)) return TlsNameKind::ip;
  return !entry.contains(':') ? TlsNameKind::dns : TlsNameKind::uri;
}

Result<void> check_tls_names(std::string_view list) {
  const auto invalid = [](const std::string& why) {
    return Error{Errc::invalid_config, "tls_server_name", why};
  };
  const auto entries = list_items(list);
  if (entries.empty()) {
    return invalid(
        "missing: TLS needs the names of the members' certificates, such as *.gossip.example, or * "
        "to admit every certificate of the CAs");
  }
  for (const std::string_view entry : entries) {
    // OpenSSL would match a leading dot with every name below it.
    if (entry.starts_with('.')) return invalid("must not begin with a dot");
    if (!entry.contains('*') || trimmed(list) == "*" || is_tls_name_pattern(entry)) continue;
    return invalid(quote(entry) +
                   ": * must be the first label of a DNS name, the end of a URI's path, or the "
                   "only entry");
  }
  return {};
}

bool matches_tls_name(std::string_view entry, std::string_view name) {
  if (tls_name_kind(entry) == TlsNameKind::uri) {
    if (!entry.ends_with('*')) return name == entry;
    entry.remove_suffix(1);
    const bool leaves_path = (std::string{name} + "/").contains("/../");
    return name.size() > entry.size() && name.starts_with(entry) && !leaves_path;
  }
  if (entry.starts_with('*')) {
    const std::size_t dot = name.find('.');
    if (dot == 0 || dot == std::string_view::npos) return false;
    entry.remove_prefix(1);
    name.remove_prefix(dot);
  }
  return lower_case(name) == lower_case(entry);
}

}  // namespace gossipod
