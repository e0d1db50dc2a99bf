// Call: a request that has passed access control, and the request handlers.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "app/agent/catalog/context.h"
#include "app/agent/catalog/event_log.h"
#include "app/agent/diagnostics/explainer.h"
#include "app/agent/diagnostics/reach_tester.h"
#include "app/agent/dns/server.h"
#include "app/agent/http/connection.h"
#include "app/net/on_io.h"

namespace gossipod::app::agent::api {

struct Resources {
  EventLog& events;
  Explainer& explainer;
  ReachTester& reach;
  const dns::Server& dns;
  std::map<std::pair<std::string_view, int>, std::uint64_t> requests{};  // by route and status
  std::chrono::steady_clock::time_point last_loop_response = std::chrono::steady_clock::now();
};

struct Call {
  Context& context;
  Resources& resources;
  const http::Request& request;  // valid until the handler returns
  std::string name;              // the decoded path parameter, if the route has one
  http::Pairs query;
  http::Reply reply;
};

[[nodiscard]] http::Response problem_of(const Error& error);
[[nodiscard]] http::Response isolated_problem();
// Passes each query parameter that has a value to `take`, which returns "" or a description of the
// valid values. In that case, sends an error response and returns false.
using TakeParameter = std::function<std::string(const std::string& name, const std::string& value)>;
[[nodiscard]] bool read_query(const Call& call, const TakeParameter& take);
// The value of a route's only parameter, false by default. Sends an error response if it is
// invalid.
[[nodiscard]] std::optional<bool> query_flag(const Call& call, const std::string& name);
// Takes member counts from the directory: SWIM drops dead members in a minute, Serf after a day.
[[nodiscard]] Stats current_stats(const Context& context);

// Returns a callback that, on the discovery thread, sends an error response or calls `then`.
template <class T>
SerfAsync::Done<T> unless_failed(Context& context, const http::Reply& reply,
                                 std::function<void(const Result<T>&)> then) {
  return on_io<T>(context.io, [reply, then = std::move(then)](const Result<T>& outcome) {
    outcome ? then(outcome) : reply(problem_of(outcome.error()));
  });
}

// monitoring.cc
void get_metrics(const Call& call);
void get_live(const Call& call);
void get_ready(const Call& call);
// page.cc
void get_root(const Call& call);
void get_page(const Call& call);
// reads.cc
void get_self(const Call& call);
void get_stats(const Call& call);
void get_members(const Call& call);
void get_member(const Call& call);
void get_events(const Call& call);
void get_targets(const Call& call);
// services.cc
void get_services(const Call& call);
void get_checks(const Call& call);
void post_maintenance(const Call& call);
// state.cc
void get_states(const Call& call);
void get_state(const Call& call);
void get_own_state(const Call& call);
void patch_state(const Call& call);
// writes.cc
void delete_member(const Call& call);
void post_join(const Call& call);
void post_message(const Call& call);
void post_user_event(const Call& call);
void patch_tags(const Call& call);
void post_ping(const Call& call);
void post_reach(const Call& call);
void post_leave(const Call& call);
// keys.cc
void get_keys(const Call& call);
void post_key(const Call& call);
void put_primary_key(const Call& call);
void delete_key(const Call& call);

}  // namespace gossipod::app::agent::api
