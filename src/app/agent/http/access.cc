#include "app/agent/http/access.h"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <format>

#include "app/agent/catalog/limits.h"
#include "app/agent/config/json_file.h"
#include "app/agent/config/problems.h"
#include "app/net/addresses.h"
#include "app/text/text.h"
#include "base/source.h"
#include "base/text.h"

namespace gossipod::app::agent::http {
namespace {

Result<std::string> read_token(const Settings& settings, const std::string& key,
                               const std::string& path) {
  if (path.empty()) return std::string{};
  const auto refusal = [&](const std::string& why) { return settings.invalid(key, why); };
  // The files of a Secret belong to root, so a pod without root can only read them as a group.
  const std::string for_secret =
      "; for a Kubernetes Secret, set defaultMode: 0440 on the volume and fsGroup on the pod";
  const auto bytes = read_secret_file(path);
  if (!bytes) {
    const bool denied = ::access(path.c_str(), R_OK) != 0 && errno == EACCES;
    return refusal(bytes.error().detail +
                   (denied ? "; under systemd, use LoadCredential" + for_secret : ""));
  }
  if (struct stat file{};
      ::stat(path.c_str(), &file) != 0 || (file.st_mode & (S_IROTH | S_IWOTH)) != 0)
    return refusal(std::format("'{}' is readable or writable by other users; use chmod 600{}", path,
                               for_secret));
  std::string token{trimmed(plain_text(*bytes).value_or(""))};
  if (token.size() < client_limits::token_bytes_min ||
      token.size() > client_limits::token_bytes_max ||
      !std::ranges::all_of(token, [](char c) { return c > ' ' && c <= '~'; })) {
    return refusal(
        std::format("'{}' must contain one token of {} to {} ASCII characters; "
                    "generate one with gossipod keygen",
                    path, client_limits::token_bytes_min, client_limits::token_bytes_max));
  }
  return token;
}

// The status page sends its token in this header, even if it is empty, because Authorization may be
// needed for the login at a proxy.
constexpr std::string_view token_header = "x-gossipod-token";

std::string token_of(const Request& request) {
  if (std::string own = request.header(token_header).value_or(""); !own.empty()) return own;
  const std::string header = request.header("authorization").value_or("");
  std::string_view rest = header;
  return std::string{lower_case(take_until(rest, ' ')) == "bearer" ? trimmed(rest) : ""};
}

// After a 401, a browser would discard the password that it has for a proxy and ask for it again.
Response unauthorized(const Request& request, std::string_view code, std::string_view detail) {
  if (request.header(token_header) && (request.header("authorization") || is_proxied(request)))
    return problem(403, code, detail);
  return problem(401, code, detail).with("WWW-Authenticate", "Bearer");
}

Response too_many_wrong_tokens() {
  return problem(429, "too_often", "too many invalid tokens; retry in one second")
      .with("Retry-After", "1");
}

}  // namespace

Result<Access> Access::load(const Settings& settings) {
  const auto token = read_token(settings, "http_token_file", settings.http_token_file);
  const auto to_read = read_token(settings, "http_read_token_file", settings.http_read_token_file);
  Problems problems;
  Access access;
  if (problems.check(token)) access.token_ = *token;
  if (problems.check(to_read)) access.read_token_ = *to_read;
  access.origins_.add_name(host_name());
  for (const std::string& host : settings.http_hosts) {
    if (!access.origins_.add_name(host)) {
      problems.add(settings.invalid(
          "http_hosts", std::format("'{}' is not a host name such as status.example.com", host)));
    }
  }
  if (!problems.empty()) return problems.error();
  return access;
}

std::optional<Response> Access::refuse_origin(const Request& request, Right right, Time now) {
  if (!request.peer) return std::nullopt;
  if (right != Right::health) {
    if (auto refusal = refuse_host(request, now)) return refusal;
  }
  // Prometheus has a link to the metrics of each target.
  const bool linkable = right < Right::read || request.path() == "/metrics";
  if (origins_.is_same_origin(request) || (linkable && follows_link(request))) return std::nullopt;
  return problem(403, "foreign_origin",
                 "cross-site requests are not allowed; open the agent's address directly, or add "
                 "the name of its proxy to http_hosts");
}

std::optional<Response> Access::refuse_host(const Request& request, Time now) {
  const auto header = request.header("host");
  if (header ? header->find_first_of(", \t/\\?#@") != std::string::npos : !request.is_1_0)
    return problem(400, "host", "send exactly one valid Host header");
  const auto host = request.host();
  if (!host || origins_.is_own_host(*host)) return std::nullopt;
  // A page that uses DNS rebinding does not know a token, but a proxy may add one to its requests.
  if (has_token() && !request.header("origin") && !request.header("sec-fetch-site")) {
    // Counted apart, so that such a page cannot lock out the other clients on its machine.
    const Token token = check_token(request, {.ip = source_of(*request.peer), .port = 1}, now);
    if (token == Token::read || token == Token::write) return std::nullopt;
    if (token == Token::rate_limited) return too_many_wrong_tokens();
  }
  return problem(421, "host",
                 "use the agent's IP address, or add this name to http_hosts; a client that is not "
                 "a browser may send a valid token instead");
}

std::optional<Response> Access::refuse_caller(const Request& request, Right right, Time now) {
  if (!request.peer || right == Right::health) return std::nullopt;
  if (!has_token() && !request.peer->is_loopback() && right != Right::write) {
    return unauthorized(request, "token_missing",
                        "without http_token_file or http_read_token_file, this agent serves only "
                        "health checks to other hosts");
  }
  if (right == Right::page) return std::nullopt;
  if (right != Right::write) {
    if (request.peer->is_loopback() && read_token_.empty() &&
        (right == Right::read || request.from_root_or_self))
      return std::nullopt;
    if (has_token()) return refuse_token(request, right, now);
    return unauthorized(request, "token_missing",
                        "only root and the agent's user may read this without a token; set "
                        "http_read_token_file and send that token, or use the Unix socket");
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
  const Endpoint source{.ip = source_of(request.peer.value_or(Endpoint{}))};
  const Token token = check_token(request, source, now);
  if (token == Token::write || (token == Token::read && right != Right::write)) return std::nullopt;
  if (token == Token::rate_limited) return too_many_wrong_tokens();
  if (token == Token::missing)
    return unauthorized(request, "token_missing",
                        "send the header Authorization: Bearer TOKEN, or X-Gossipod-Token");
  return unauthorized(request, "token_wrong",
                      token == Token::read
                          ? "writes require the token from http_token_file"
                          : "invalid token; send the one from the agent's token file");
}

Access::Token Access::check_token(const Request& request, const Endpoint& source, Time now) {
  constexpr std::size_t sources_max = 4096;
  const std::string given = token_of(request);
  if (given.empty()) return Token::missing;

  if (now >= second_ends_) wrong_tokens_.clear();
  const auto known = wrong_tokens_.find(source);
  // The rate limit also rejects the correct token; otherwise it would not slow down guessing.
  if (known != wrong_tokens_.end() ? known->second >= client_limits::wrong_tokens_per_second
                                   : wrong_tokens_.size() >= sources_max)
    return Token::rate_limited;

  const bool writes = is_same_token(given, token_), reads = is_same_token(given, read_token_);
  if (writes || reads) return writes ? Token::write : Token::read;
  if (wrong_tokens_.empty()) second_ends_ = now + std::chrono::seconds{1};
  ++wrong_tokens_[source];
  return Token::wrong;
}

}  // namespace gossipod::app::agent::http
