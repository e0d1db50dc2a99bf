// Body: the JSON object of a request. Its fields are asked for one by one; the first fault is kept,
// and a field that nobody asked for is one.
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
  explicit Body(std::string_view bytes);  // none are {}

  // `name` is a literal. A null is absent.
  std::optional<std::string> text(std::string_view name);
  std::string required_text(std::string_view name);
  // As text in `name`, or in `base64_name`.
  std::string bytes(std::string_view name, std::string_view base64_name);
  bool flag(std::string_view name);
  std::vector<std::string> texts(std::string_view name);
  serf::Tags tags(std::string_view name);

  void must_be(std::string_view name, std::string_view right);
  // After all fields. None: it is in order.
  [[nodiscard]] std::optional<http::Response> fault() const;

 private:
  const JsonValue* find(std::string_view name, JsonValue::Kind kind, std::string_view right);

  JsonValue object_;
  std::vector<std::string_view> known_;
  std::optional<http::Response> fault_;
};

}  // namespace gossipod::app::agent::api
