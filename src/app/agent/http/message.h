// Value types for HTTP/1.1 requests and responses.
#pragma once

#include <gossipod/endpoint.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/text/event_json.h"

namespace gossipod::app::agent::http {

using Pairs = std::vector<std::pair<std::string, std::string>>;

struct Request {
  std::string method{};
  std::string target{};  // the path and query, or "*"
  Pairs headers{};       // names in lower case
  std::string body{};
  bool is_1_0 = false;
  bool keep_alive = false;
  std::optional<Endpoint> peer{};          // empty for a Unix socket
  std::optional<std::string> authority{};  // the host and port, if the target was a complete URL
  bool from_root_or_self = false;          // the TCP peer is root or the agent's user on this host

  [[nodiscard]] std::string_view path() const;  // not decoded
  [[nodiscard]] std::string_view query() const;
  // The authority, which overrides the Host header (RFC 9112, section 3.2.2), or else that header.
  [[nodiscard]] std::optional<std::string> host() const;
  // Repeated headers are joined with commas.
  [[nodiscard]] std::optional<std::string> header(std::string_view name) const;
};

// The body of a text/event-stream, read at the pace of the client (backpressure).
class Stream {
 public:
  virtual ~Stream() = default;
  virtual std::string read() = 0;  // complete events, or "" if there are none
  [[nodiscard]] virtual std::size_t unread() const = 0;
  [[nodiscard]] virtual bool ended() const = 0;

  std::function<void()> wake = [] {};  // called by the stream when it has new data
};

struct Response {
  int status = 200;
  std::string_view content_type{};  // must be a string literal
  std::string body{};
  Pairs headers{};
  std::shared_ptr<Stream> stream{};  // follows the body

  [[nodiscard]] Response with(std::string name, std::string value) &&;
};

[[nodiscard]] Response json_response(const Json& json, int status = 200);
[[nodiscard]] Response stream_response(std::shared_ptr<Stream> stream, std::string first);
// An RFC 9457 error response. `detail` should explain how to fix the request.
[[nodiscard]] Response problem(int status, std::string_view code, std::string_view detail,
                               std::string_view field = {});

// The status line and the headers.
[[nodiscard]] std::string response_head(const Response& response, bool keep_alive);

// Returns nullopt if a % is not followed by two hex digits.
[[nodiscard]] std::optional<Pairs> parse_query(std::string_view query);

}  // namespace gossipod::app::agent::http
