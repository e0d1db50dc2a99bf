// Body: reads the fields of a JSON request body one by one and remembers the first error. A field
// that is never read counts as an error.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/config/json_file.h"
#include "app/agent/http/message.h"

namespace gossipod::app::agent::api {

class Body {
 public:
  explicit Body(std::string_view bytes);  // an empty body means {}

  // `name` must be a string literal. A null value counts as absent.
  std::optional<std::string> text(std::string_view name);
  std::string required_text(std::string_view name);
  // Reads plain text from `name` or base64 from `base64_name`.
  std::string bytes(std::string_view name, std::string_view base64_name);
  bool flag(std::string_view name);
  bool required_flag(std::string_view name);
  std::vector<std::string> texts(std::string_view name);
  serf::Tags tags(std::string_view name);

  void must_be(std::string_view name, std::string_view what);
  // Call after reading all fields. Returns the error response, or nullopt if the body is valid.
  [[nodiscard]] std::optional<http::Response> fault() const;

 private:
  const JsonValue* find(std::string_view name, JsonValue::Kind kind, std::string_view what);

  JsonValue object_;
  std::vector<std::string_view> known_;
  std::optional<http::Response> error_;
};

}  // namespace gossipod::app::agent::api
