// Access: HTTP access control, including protection from cross-site requests and DNS rebinding.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "app/agent/config/settings.h"
#include "app/agent/http/message.h"
#include "app/agent/http/origin.h"

namespace gossipod::app::agent::http {

// `page` needs no token: its static files hold no data, and a browser cannot send one for them.
// `read` covers what metrics and targets reveal anyway, and `read_private` all other data.
enum class Right : std::uint8_t { health, page, read, read_private, write };

class Access {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // Reads the token files. Errors name the setting and never include a token.
  static Result<Access> load(const Settings& settings);

  [[nodiscard]] bool has_token() const { return !token_.empty() || !read_token_.empty(); }

  // Both return nullopt if the request is allowed. refuse_origin() runs before routing.
  [[nodiscard]] std::optional<Response> refuse_origin(const Request& request, Right right,
                                                      Time now = std::chrono::steady_clock::now());
  [[nodiscard]] std::optional<Response> refuse_caller(const Request& request, Right right,
                                                      Time now);

 private:
  enum class Token : std::uint8_t { missing, wrong, rate_limited, read, write };

  [[nodiscard]] Token check_token(const Request& request, const Endpoint& source, Time now);
  [[nodiscard]] std::optional<Response> refuse_host(const Request& request, Time now);
  [[nodiscard]] std::optional<Response> refuse_token(const Request& request, Right right, Time now);

  std::string token_;
  std::string read_token_;
  OriginCheck origins_;
  Time second_ends_;
  std::map<Endpoint, std::size_t> wrong_tokens_;  // per source, in the current second
};

}  // namespace gossipod::app::agent::http
