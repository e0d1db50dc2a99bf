// Access: who may read and write, and that no foreign page comes in through an operator's browser.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/http/message.h"

namespace gossipod::app::agent::http {

// `page`: its files hold no data, and a browser cannot send a token for them.
enum class Right : std::uint8_t { health, page, read, write };

class Access {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // Reads the token files. An error names the key, and never shows a token.
  static Result<Access> load(const Settings& settings);

  [[nodiscard]] bool has_token() const { return !token_.empty() || !read_token_.empty(); }

  // None: it may. The first comes before routing.
  [[nodiscard]] std::optional<Response> refuse_origin(const Request& request, Right right) const;
  [[nodiscard]] std::optional<Response> refuse_caller(const Request& request, Right right,
                                                      Time now);

 private:
  [[nodiscard]] bool is_own_host(std::string_view header) const;
  [[nodiscard]] std::optional<Response> refuse_token(const Request& request, Right right, Time now);

  std::string token_;
  std::string read_token_;
  std::vector<std::string> hosts_{"localhost"};
  Time second_ends_;
  std::map<Endpoint, std::size_t> wrong_tokens_;  // in this second
};

}  // namespace gossipod::app::agent::http
