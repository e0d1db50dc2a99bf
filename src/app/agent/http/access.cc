#include "app/agent/http/access.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "app/agent/catalog/limits.h"
#include "app/agent/config/json_file.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent::http {
namespace {

Result<std::string> read_token(const Settings& settings, const std::string& key,
                               const std::string& path) {
  if (path.empty()) return std::string{};
  const auto refusal = [&](const std::string& why) {
    return settings.complaint(key, fmt::format("Invalid {}: {}", key, why));
  };
  // The files of a Secret belong to root, so a pod without root can only read them as a group.
  const std::string for_secret =
      "; for a Kubernetes Secret, set defaultMode: 0440 on the volume and fsGroup on the pod";
  const auto bytes = read_small_file(path);
  if (!bytes) {
    const bool denied = ::access(path.c_str(), R_OK) != 0 && errno == EACCES;
    return refusal(bytes.error().detail +
                   (denied ? "; under systemd, use LoadCredential" + for_secret : ""));
  }
  if (struct stat file{};
      ::stat(path.c_str(), &file) != 0 || (file.st_mode & (S_IROTH | S_IWOTH)) != 0)
    return refusal(fmt::format("'{}' is readable or writable by other users; use chmod 600{}", path,
                               for_secret));
  std::string token{trimmed(plain_text(*bytes))};
  if (token.size() < client_limits::token_bytes_min ||
      token.size() > client_limits::token_bytes_max ||
      !std::ranges::all_of(token, [](char c) { return c > ' ' && c <= '~'; })) {
    return refusal(
        fmt::format("'{}' must contain one token of {} to {} ASCII characters; "
                    "generate one with gossipod keygen",
                    path, client_limits::token_bytes_min, client_limits::token_bytes_max));
  }
  return token;
}

// Returns the host in lower case without port and trailing dot, or "" if it is invalid.
std::string bare_host(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon != std::string_view::npos && !text.ends_with(']')) {
    if (!parse_number(text.substr(colon + 1))) return {};
    text = text.substr(0, colon);
  }
  if (text.ends_with('.')) text.remove_suffix(1);
  std::string host = lower_case(text);
  if (host.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_:[]") != std::string::npos)
    host.clear();
  return host;
}

// Accepts both schemes because a proxy may terminate TLS.
bool is_same_origin(const std::string& origin, const std::string& host) {
  return origin == "http://" + host || origin == "https://" + host ||
         origin + ":80" == "http://" + host || origin + ":443" == "https://" + host;
}

Response unauthorized(std::string_view code, std::string_view detail) {
  return problem(401, code, detail).with("WWW-Authenticate", "Bearer");
}

// An IPv6 host usually controls a whole /64, so that counts as one source.
Endpoint source_of(Endpoint peer) {
  peer.port = 0;
  if (!peer.is_v4()) std::fill(peer.ip.begin() + 8, peer.ip.end(), 0);
  return peer;
}

}  // namespace

Result<Access> Access::load(const Settings& settings) {
  const auto token = read_token(settings, "http_token_file", settings.http_token_file);
  if (!token) return token.error();
  const auto to_read = read_token(settings, "http_read_token_file", settings.http_read_token_file);
  if (!to_read) return to_read.error();
  Access access;
  access.token_ = *token;
  access.read_token_ = *to_read;
  if (std::array<char, 256> own{}; ::gethostname(own.data(), own.size() - 1) == 0)
    access.hosts_.push_back(bare_host(own.data()));
  for (const std::string& host : settings.http_hosts) {
    if (access.hosts_.emplace_back(bare_host(host)).empty()) {
      return settings.complaint(
          "http_hosts",
          fmt::format("Invalid http_hosts: '{}' is not a host name such as status.example.com",
                      host));
    }
  }
  return access;
}

// DNS rebinding can point any name at this host, so only IP addresses and known names pass.
bool Access::is_own_host(std::string_view header) const {
  const std::string host = bare_host(header);
  return !host.empty() && (Endpoint::from_ip(host, 0) || std::ranges::count(hosts_, host) > 0);
}

std::optional<Response> Access::refuse_origin(const Request& request, Right right) const {
  if (!request.peer) return std::nullopt;
  const auto host = request.header("host");
  if (right != Right::health) {
    if (host ? host->find(',') != std::string::npos : !request.is_1_0)
      return problem(400, "host", "send exactly one Host header");
    if (host && !is_own_host(*host))
      return problem(421, "host", "use the agent's IP address, or add this name to http_hosts");
  }
  const auto origin = request.header("origin");
  const std::string site = request.header("sec-fetch-site").value_or("none");
  if ((origin && !(host && is_same_origin(lower_case(*origin), lower_case(*host)))) ||
      (site != "none" && site != "same-origin")) {
    return problem(403, "foreign_origin",
                   "cross-site requests are not allowed; open the agent's address directly");
  }
  return std::nullopt;
}

std::optional<Response> Access::refuse_caller(const Request& request, Right right, Time now) {
  if (!request.peer || right == Right::health) return std::nullopt;
  if (!has_token() && !request.peer->is_loopback() && right != Right::write) {
    return unauthorized("token_missing",
                        "without http_token_file or http_read_token_file, this agent serves only "
                        "health checks to other hosts");
  }
  if (right == Right::page) return std::nullopt;
  if (right == Right::read) {
    const bool open = request.peer->is_loopback() && read_token_.empty();
    return open ? std::nullopt : refuse_token(request, right, now);
  }
  const std::string type = lower_case(request.header("content-type").value_or(""));
  const bool safe_method = request.method == "GET" || request.method == "HEAD";
  if (!safe_method &&
      trimmed(std::string_view{type}.substr(0, type.find(';'))) != "application/json")
    return problem(415, "not_json", "writes require Content-Type: application/json");
  if (token_.empty())
    return problem(403, "read_only", "writes require http_token_file or the Unix socket");
  return refuse_token(request, right, now);
}

std::optional<Response> Access::refuse_token(const Request& request, Right right, Time now) {
  constexpr std::size_t sources_max = 4096;
  const std::string header = request.header("authorization").value_or("");
  std::string_view given = header;
  if (lower_case(take_until(given, ' ')) != "bearer" || (given = trimmed(given)).empty())
    return unauthorized("token_missing", "send the header Authorization: Bearer TOKEN");

  if (now >= second_ends_) wrong_tokens_.clear();
  const Endpoint source = source_of(*request.peer);
  const auto known = wrong_tokens_.find(source);
  // The rate limit also rejects the correct token; otherwise it would not slow down guessing.
  if (known != wrong_tokens_.end() ? known->second >= client_limits::wrong_tokens_per_second
                                   : wrong_tokens_.size() >= sources_max)
    return problem(429, "too_often", "too many invalid tokens; retry in one second")
        .with("Retry-After", "1");

  const bool writes = is_same_token(given, token_), reads = is_same_token(given, read_token_);
  if (writes || (reads && right == Right::read)) return std::nullopt;
  if (reads) return unauthorized("token_wrong", "writes require the token from http_token_file");
  if (wrong_tokens_.empty()) second_ends_ = now + std::chrono::seconds{1};
  ++wrong_tokens_[source];
  return unauthorized("token_wrong", "invalid token; send the one from the agent's token file");
}

}  // namespace gossipod::app::agent::http
