// Parses the input as a fragmented HTTP request, a query string, an Accept header and a JSON body.
// Buffers must stay within their limits, and every error response must be valid JSON.
#include <gossipod/assert.h>
#include <gossipod/bytes.h>
#include <gossipod/prometheus.h>

#include "app/agent/api/body.h"
#include "app/agent/catalog/limits.h"
#include "app/agent/http/access.h"
#include "app/agent/http/request_parser.h"

namespace {

using namespace gossipod::app;
using namespace gossipod::app::agent;
using Status = http::RequestParser::Status;

void read_as_values(std::string_view bytes) {
  static_cast<void>(gossipod::metrics_format(bytes));
  for (const auto& [name, value] : http::parse_query(bytes).value_or(http::Pairs{}))
    GOSSIPOD_ASSERT(name.size() + value.size() <= bytes.size());
  api::Body body{bytes};
  body.required_text("to");
  body.bytes("data", "data_base64");
  body.flag("reliable");
  body.texts("delete");
  body.tags("set");
  if (const auto fault = body.fault())
    GOSSIPOD_ASSERT(gossipod::app::agent::parse_json(fault->body, ""));
}

void read_as_request(std::string_view bytes, std::size_t piece) {
  http::RequestParser parser;
  std::string input;
  Status status = Status::more;
  for (std::size_t at = 0; at < bytes.size() && status < Status::done; at += piece) {
    GOSSIPOD_ASSERT(input.size() <= client_limits::header_bytes);
    status = parser.parse(input.append(bytes.substr(at, piece)));
  }
  http::Request& request = parser.request();
  GOSSIPOD_ASSERT(request.body.size() <= client_limits::body_bytes);
  if (status != Status::done) return;
  GOSSIPOD_ASSERT(request.target.starts_with('/') || request.target == "*");
  read_as_values(request.query());
  read_as_values(request.body);
  request.peer = gossipod::Endpoint::from_ip("10.0.0.1", 1);
  http::Access without_tokens;
  static_cast<void>(without_tokens.refuse_origin(request, http::Right::read));
  GOSSIPOD_ASSERT(without_tokens.refuse_caller(request, http::Right::read, {}));
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view bytes = gossipod::as_text({data, size});
  read_as_values(bytes);
  read_as_request(bytes, client_limits::header_bytes);
  read_as_request(bytes, 1 + size % 13);
  return 0;
}
