#include "app/agent/http/origin.h"

#include <algorithm>
#include <array>

#include "base/text.h"

namespace gossipod::app::agent::http {
namespace {

bool host_has_port(std::string_view host) { return host.contains(':') && !host.ends_with(']'); }

// Returns the host in lower case without port and trailing dot, or "" if it is invalid.
std::string bare_host(std::string_view text) {
  if (host_has_port(text)) {
    const std::size_t colon = text.rfind(':');
    if (!text.ends_with(':') && !parse_number(text.substr(colon + 1))) return {};
    text = text.substr(0, colon);
  }
  if (text.ends_with('.')) text.remove_suffix(1);
  std::string host = lower_case(text);
  if (host.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_:[]") != std::string::npos)
    host.clear();
  return host;
}

}  // namespace

bool OriginCheck::add_name(std::string_view name) {
  std::string bare = bare_host(name);
  if (bare.empty()) return false;
  names_.push_back(std::move(bare));
  return true;
}

bool OriginCheck::is_own_host(std::string_view host) const {
  const std::string name = bare_host(host);
  return !name.empty() && (Endpoint::from_ip(name, 0) || std::ranges::count(names_, name) > 0);
}

bool OriginCheck::is_same_origin(const Request& request) const {
  const std::string site = request.header("sec-fetch-site").value_or("none");
  if (site != "none" && site != "same-origin") return false;
  const auto header = request.header("origin");
  if (!header) return true;

  // Accepts both schemes because a proxy may terminate TLS.
  const std::string origin = lower_case(*header);
  const bool secure = origin.starts_with("https://");
  if (!secure && !origin.starts_with("http://")) return false;
  const std::string page = origin.substr(origin.find("//") + 2);
  const std::string host = lower_case(request.host().value_or(""));
  const std::string name = bare_host(page);
  if (name.empty()) return false;
  if (page == host || page + (secure ? ":443" : ":80") == host) return true;

  // A proxy may drop the port from Host, or replace Host with the agent's address. The page must
  // still come from a name of this agent. Sec-Fetch-Site is sent only with TLS or on loopback.
  if (site == "same-origin") return is_own_host(page);
  if (!is_proxied(request)) return false;
  if (name == bare_host(host) && !host_has_port(host)) return true;
  return lower_case(request.header("x-forwarded-host").value_or("")) == page && is_own_host(page);
}

bool is_proxied(const Request& request) {
  constexpr auto headers = std::to_array<std::string_view>(
      {"forwarded", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip"});
  return std::ranges::any_of(
      headers, [&](std::string_view name) { return request.header(name).has_value(); });
}

bool follows_link(const Request& request) {
  return (request.method == "GET" || request.method == "HEAD") &&
         request.header("sec-fetch-mode") == "navigate" &&
         request.header("sec-fetch-dest").value_or("document") == "document";
}

}  // namespace gossipod::app::agent::http
