#include "app/agent/api/router.h"

#include <gossipod/async.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <format>
#include <set>

#include "app/agent/catalog/limits.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent::api {
namespace {

using http::problem;
using http::Right;

struct Route {
  std::string_view method;
  std::string_view pattern;  // "{...}" matches the rest of the path
  Right right;
  int success;
  void (*answer)(const Call&);
  std::string_view parameters{};  // allowed query parameters; "*" allows any

  [[nodiscard]] std::string_view prefix() const { return pattern.substr(0, pattern.find('{')); }
  [[nodiscard]] bool matches(std::string_view path) const {
    return pattern.ends_with('}') ? path.starts_with(prefix()) : path == pattern;
  }
};

constexpr std::string_view no_route = "other";
constexpr std::string_view own_state = "/v1/self/state";
constexpr auto routes = std::to_array<Route>({
    {"GET", "/livez", Right::health, 200, get_live, "*"},
    {"GET", "/healthz", Right::health, 200, get_live, "*"},
    {"GET", "/readyz", Right::health, 200, get_ready, "*"},
    {"GET", "/", Right::page, 302, get_root, "*"},
    {"GET", "/ui", Right::page, 302, get_root, "*"},
    {"GET", "/ui/{file}", Right::page, 200, get_page, "*"},
    {"GET", "/metrics", Right::read, 200, get_metrics, "*"},
    {"GET", "/sd/prometheus", Right::read, 200, get_targets,
     "port, state, tag, service, service_tag"},
    {"GET", "/v1/self", Right::read, 200, get_self},
    {"GET", "/v1/stats", Right::read, 200, get_stats},
    {"GET", "/v1/events", Right::read_private, 200, get_events, "kind, after, last"},
    {"GET", "/v1/members", Right::read, 200, get_members, "state, tag, name, limit, after"},
    {"GET", "/v1/members/{name}", Right::read_private, 200, get_member},
    {"DELETE", "/v1/members/{name}", Right::write, 204, delete_member, "prune"},
    {"GET", "/v1/services", Right::read, 200, get_services, "name, service_tag, all, limit, after"},
    {"GET", "/v1/checks", Right::read_private, 200, get_checks},
    {"GET", "/v1/state", Right::read_private, 200, get_states},
    {"GET", "/v1/state/{name}", Right::read_private, 200, get_state, "prefix, key"},
    {"GET", own_state, Right::read_private, 200, get_own_state, "prefix, key"},
    {"PATCH", own_state, Right::write, 200, patch_state},
    {"POST", "/v1/maintenance", Right::write, 200, post_maintenance},
    {"POST", "/v1/join", Right::write, 200, post_join},
    {"POST", "/v1/messages", Right::write, 202, post_message},
    {"POST", "/v1/user-events", Right::write, 202, post_user_event},
    {"PATCH", "/v1/self/tags", Right::write, 200, patch_tags},
    {"POST", "/v1/pings", Right::write, 200, post_ping},
    {"POST", "/v1/reach", Right::write, 200, post_reach},
    {"GET", "/v1/keys", Right::write, 200, get_keys},
    {"POST", "/v1/keys", Right::write, 200, post_key},
    {"PUT", "/v1/keys/primary", Right::write, 200, put_primary_key},
    {"DELETE", "/v1/keys/{id}", Right::write, 200, delete_key, "force"},
    {"POST", "/v1/leave", Right::write, 202, post_leave},
});

std::string allowed_methods(std::string_view pattern) {
  std::string methods;
  for (const Route& route : routes) {
    if (route.pattern != pattern) continue;
    methods.append(route.method).append(route.method == "GET" ? ", HEAD, " : ", ");
  }
  return methods + "OPTIONS";
}

std::optional<http::Response> refuse_query(const Route& route, const http::Pairs& query) {
  if (route.parameters == "*") return std::nullopt;
  const auto known = list_items(route.parameters);
  for (const auto& [name, value] : query) {
    if (std::ranges::count(known, std::string_view{name}) > 0) continue;
    return problem(400, "bad_query",
                   known.empty() ? "no query is allowed"
                                 : std::format("valid parameters: {}", route.parameters),
                   name);
  }
  return std::nullopt;
}

}  // namespace

http::Response problem_of(const Error& error) {
  const std::string detail = error.detail.empty() ? to_string(error.code) : to_string(error);
  switch (error.code) {
    case Errc::unknown_member:
      return problem(404, "unknown_member", detail);
    case Errc::too_large:
      return problem(422, "too_large", detail, error.field);
    case Errc::busy:
      return problem(429, "too_often", detail).with("Retry-After", "1");
    case Errc::left:
    case Errc::stopped:
      return problem(409, "leaving", detail);
    case Errc::timed_out:
    case Errc::no_seed_answered:
    case Errc::connection_failed:
    case Errc::unresolved:
      return problem(504, "no_answer", detail);
    case Errc::system:
      return problem(500, "system", detail);
    default:
      return problem(422, "bad_value", detail);
  }
}

Router::Router(Context& context, EventLog& events, Explainer& explainer, ReachTester& reach,
               const dns::Server& dns)
    : Server{context.io,
             [&context](const Error& error) {
               context.warn("agent.http: Failed to accept client: " + error.detail);
             }},
      context_{context},
      resources_{events, explainer, reach, dns},
      loop_timer_{context.io} {}

Result<void> Router::check(const Settings& settings) {
  if (settings.http_addr.empty()) return {};
  const auto access = http::Access::load(settings);
  if (!access) return access.error();
  for (const std::string& given : settings.http_addr) {
    const auto resolved = SocketAddress::resolve(loopback_by_default(given));
    if (!resolved) return settings.invalid("http_addr", to_string(resolved.error()));
  }
  return {};
}

Result<std::vector<std::string>> Router::start() {
  const Settings& settings = context_.settings;
  std::vector<std::string> bound;
  if (settings.http_addr.empty()) return bound;
  auto access = http::Access::load(settings);
  if (!access) return access.error();
  access_ = *std::move(access);
  std::set<std::string> seen;  // the systemd unit and a config file may repeat an address
  for (const std::string& given : settings.http_addr) {
    const std::string address = loopback_by_default(given);
    if (!seen.insert(address).second) continue;
    const auto opened = open(address);
    if (!opened) return settings.invalid("http_addr", to_string(opened.error()));
    bound.push_back(*opened);
  }
  for (const Route& route : routes) resources_.requests[{route.pattern, route.success}] = 0;
  watch_loop();
  return bound;
}

Result<std::string> Router::open(const std::string& address) {
  auto socket = ListeningSocket::open(address);
  if (!socket) return socket.error();
  const SocketAddress own = socket->address();
  if (!own.is_unix() && !own.endpoint()->is_loopback() && !access_.has_token()) {
    context_.on_agent([&log = context_.log, text = own.text()] {
      log.info("agent.http: Without a token file, other hosts get only health checks at " + text);
    });
  }
  if (own.is_unix() && ::chmod(own.path(), 0660) != 0) return own.failure("listen", "chmod", errno);
  listen(*std::move(socket));
  return own.text();
}

// An idle event loop does not run, so this posts a request to check that it still responds.
void Router::watch_loop() {
  Async::wait_until(
      context_.node.node(), [](const Members&) { return true; }, {},
      on_io<Members>(context_.io, [this](const Result<Members>& response) {
        if (!response) return;
        resources_.last_loop_response = std::chrono::steady_clock::now();
        call_after(loop_timer_, std::chrono::seconds{2}, [this] { watch_loop(); });
      }));
}

void Router::on_unreadable(int status) { ++resources_.requests[{no_route, status}]; }

// Only an authorized client may make the agent buffer a large body.
http::BodyLimit Router::body_limit(const http::Request& header) {
  if (header.method != "PATCH" || header.path() != own_state) return {};
  auto refusal = access_.refuse_origin(header, Right::write);
  if (!refusal)
    refusal = access_.refuse_caller(header, Right::write, std::chrono::steady_clock::now());
  if (refusal) return {.refusal = std::move(refusal)};
  return {.bytes = client_limits::state_body_bytes};
}

void Router::on_request(const http::Request& request, const http::Reply& send) {
  const std::string_view path = request.path();
  const auto* const first =
      std::ranges::find_if(routes, [&](auto& each) { return each.matches(path); });
  const bool known = first != routes.end();
  const std::string_view pattern = known ? first->pattern : no_route;
  const http::Reply reply = [this, pattern, send](http::Response response) {
    ++resources_.requests[{pattern, response.status}];
    send(std::move(response));
  };

  if (auto refusal = access_.refuse_origin(request, known ? first->right : Right::read))
    return reply(*std::move(refusal));
  if (path == "*") return reply(http::Response{204});  // OPTIONS for the whole server
  if (!known) return reply(problem(404, "unknown_path", "try /ui/, /metrics or /v1/members"));
  const auto* const route = std::find_if(first, routes.end(), [&](const Route& each) {
    return each.pattern == pattern &&
           (each.method == request.method || (each.method == "GET" && request.method == "HEAD"));
  });
  if (route == routes.end()) {
    const std::string allowed = allowed_methods(pattern);
    return reply((request.method == "OPTIONS"
                      ? http::Response{204}
                      : problem(405, "method", "allowed methods: " + allowed))
                     .with("Allow", allowed));
  }
  if (auto refusal = access_.refuse_caller(request, route->right, std::chrono::steady_clock::now()))
    return reply(*std::move(refusal));

  auto name = percent_decoded(path.substr(route->prefix().size()));
  auto query = http::parse_query(request.query());
  if (!name || !query)
    return reply(problem(400, "bad_query", "invalid percent-encoding; write a literal % as %25"));
  if (auto refusal = refuse_query(*route, *query)) return reply(*std::move(refusal));
  if (route->right == Right::write && context_.leaving)
    return reply(problem(409, "leaving", "this agent is leaving; use another agent"));
  route->answer({context_, resources_, request, *std::move(name), *std::move(query), reply});
}

}  // namespace gossipod::app::agent::api
