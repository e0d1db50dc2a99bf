#include "app/checks/check.h"

#include <gossipod/endpoint.h>

#include <algorithm>
#include <cctype>
#include <optional>
#include <string_view>

#include "app/net/addresses.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

// Messages repeat no address, URL or header value, because these often hold credentials.
Error invalid_check(std::string_view subject, std::string_view why) {
  return {Errc::invalid_config, {}, std::string{subject} + " " + std::string{why}};
}

bool is_alphanumeric_or(std::string_view marks, std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || marks.contains(c);
  });
}

bool is_check_token(std::string_view text) { return is_alphanumeric_or("!#$%&'*+-.^_`|~", text); }

bool is_check_host(std::string_view host) {
  constexpr std::size_t name_bytes_max = 254;
  if (Endpoint::from_ip(host, 0)) return true;
  // Digits and dots alone are a mistyped address.
  return host.size() <= name_bytes_max && is_alphanumeric_or("-_.", host) &&
         host.find_first_not_of("0123456789.") != std::string_view::npos;
}

bool is_tls_server_name(std::string_view name) {
  if (Endpoint::from_ip(name, 0)) return true;
  if (name.ends_with('.')) name.remove_suffix(1);
  return is_host_name(name);
}

// Parses HOST:PORT. The port is required if the default is 0.
std::optional<CheckTarget> parse_authority(std::string_view text, std::uint16_t default_port) {
  const auto parts = parse_host_port(text);
  if (!parts || text.contains('/') || !is_check_host(parts->host)) return std::nullopt;
  const std::uint16_t port = parts->port.value_or(default_port);
  if (port == 0) return std::nullopt;
  return CheckTarget{.host = parts->host, .port = port, .authority = std::string{text}};
}

Result<CheckTarget> parse_http_url(std::string_view url) {
  const bool secure = url.starts_with("https://");
  const std::string_view scheme = secure ? "https://" : "http://";
  const std::string expected_form = "must have the form " + std::string{scheme} + "HOST:PORT/PATH";
#ifndef GOSSIPOD_WITH_TLS
  if (secure) {
    return invalid_check("the URL",
                         "needs TLS, which this build lacks; build with -DGOSSIPOD_TLS=ON, or "
                         "use a command check: curl -fsS URL");
  }
#endif
  if (!url.starts_with(scheme)) return invalid_check("the URL", expected_form);
  // Whitespace would break the request line.
  if (std::ranges::any_of(url, [](unsigned char c) { return c <= ' ' || c >= '\x7f'; })) {
    return invalid_check(
        "the URL", "contains spaces, control characters or non-ASCII text; write a space as %20");
  }
  std::string_view rest = url.substr(scheme.size(), url.find('#') - scheme.size());
  const std::string_view authority = rest.substr(0, rest.find_first_of("/?"));
  rest.remove_prefix(authority.size());
  if (authority.contains('@')) {
    return invalid_check("the URL",
                         "contains credentials; use an Authorization header or a command check");
  }
  auto target = parse_authority(authority, secure ? 443 : 80);
  if (!target) return invalid_check("the URL", expected_form);
  target->path = (rest.starts_with('/') ? "" : "/") + std::string{rest};
  return *std::move(target);
}

Result<void> validate_request(const CheckDefinition& check) {
  if (const std::string& name = check.tls_server_name; !name.empty() && !is_tls_server_name(name)) {
    return invalid_check("the TLS server name",
                         "must be a host name or an IP address, without a port");
  }
  if (!is_check_token(check.method)) {
    return invalid_check("the method", "is not an HTTP method; use one such as GET or POST");
  }
  for (const auto& [name, value] : check.headers) {
    if (!is_check_token(name)) {
      return invalid_check("a key of 'header'",
                           "is not a header name; use letters, digits and '-'");
    }
    if (upper_case(name) == "CONTENT-LENGTH" || upper_case(name) == "TRANSFER-ENCODING") {
      return invalid_check(quote(name), "follows from the body; remove this header");
    }
    const auto is_control = [](unsigned char c) { return std::iscntrl(c) != 0 && c != '\t'; };
    if (std::ranges::any_of(value, is_control)) {
      return invalid_check(quote(name), "has a line break or control character; remove it");
    }
  }
  return {};
}

}  // namespace

Result<CheckTarget> parse_check_target(const CheckDefinition& check) {
  if (check.kind == CheckDefinition::Kind::http) return parse_http_url(check.target);
  if (auto target = parse_authority(check.target, 0)) return *std::move(target);
  return invalid_check("the address",
                       "must have the form HOST:PORT, such as 127.0.0.1:8080 or [::1]:8080");
}

Result<void> validate_check(const CheckDefinition& check) {
  if (check.kind == CheckDefinition::Kind::command) {
    if (!trimmed(check.args.empty() ? check.target : check.args.front()).empty()) return {};
    return invalid_check("the command", "is empty; give one that exits with 0 if healthy");
  }
  if (const auto target = parse_check_target(check); !target) return target.error();
  return check.kind == CheckDefinition::Kind::http ? validate_request(check) : Result<void>{};
}

}  // namespace gossipod::app
