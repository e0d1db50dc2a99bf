// Router: the agent's HTTP server. It matches routes and applies their access control.
#pragma once

#include <asio/steady_timer.hpp>
#include <string>
#include <vector>

#include "app/agent/api/call.h"
#include "app/agent/http/access.h"
#include "app/agent/http/server.h"

namespace gossipod::app::agent::api {

class Router final : private http::Server {
 public:
  // Borrows all arguments.
  Router(Context& context, EventLog& events, Explainer& explainer, ReachTester& reach,
         const dns::Server& dns);

  [[nodiscard]] static Result<void> check(const Settings& settings);
  // Returns the bound addresses. Errors name the offending config key.
  Result<std::vector<std::string>> start();

 private:
  void on_request(const http::Request& request, const http::Reply& send) override;
  http::BodyLimit body_limit(const http::Request& header) override;
  void on_unreadable(int status) override;
  Result<std::string> open(const std::string& address);
  void watch_loop();

  Context& context_;
  Resources resources_;
  http::Access access_;
  asio::steady_timer loop_timer_;
};

}  // namespace gossipod::app::agent::api
