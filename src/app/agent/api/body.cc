#include "app/agent/api/body.h"

#include <algorithm>
#include <format>

#include "app/text/text.h"
#include "base/key_text.h"

namespace gossipod::app::agent::api {

Body::Body(std::string_view bytes) {
  auto json = parse_json(bytes.empty() ? "{}" : bytes, "body");
  if (json && json->kind == JsonValue::Kind::object) {
    object_ = *std::move(json);
  } else {
    error_ = http::problem(400, "bad_json", json ? "expected an object" : json.error().detail);
  }
}

void Body::must_be(std::string_view name, std::string_view what) {
  if (error_) return;
  error_ = http::problem(422, "bad_value", std::format("{} must be {}", name, what), name);
}

// The items of a list or object must be strings.
const JsonValue* Body::find(std::string_view name, JsonValue::Kind kind, std::string_view what) {
  known_.push_back(name);
  if (std::ranges::count(object_.items, name, &JsonValue::key) > 1) must_be(name, "given once");
  const auto found = std::ranges::find(object_.items, name, &JsonValue::key);
  if (found == object_.items.end() || found->kind == JsonValue::Kind::null) return nullptr;
  const auto is_string = [](const JsonValue& item) { return item.kind == JsonValue::Kind::string; };
  if (found->kind == kind && std::ranges::all_of(found->items, is_string)) return &*found;
  must_be(name, what);
  return nullptr;
}

std::optional<std::string> Body::text(std::string_view name) {
  const JsonValue* value = find(name, JsonValue::Kind::string, "a string");
  return value != nullptr ? std::optional{value->text} : std::nullopt;
}

std::string Body::required_text(std::string_view name) {
  std::string value = text(name).value_or("");
  if (value.empty()) must_be(name, "a non-empty string");
  return value;
}

std::string Body::bytes(std::string_view name, std::string_view base64_name) {
  const auto plain = text(name), encoded = text(base64_name);
  if (!encoded) return plain.value_or("");
  const auto decoded = from_base64(*encoded);
  if (decoded && !plain) return std::string{as_text(*decoded)};
  must_be(base64_name, std::format("valid base64 and cannot be combined with {}", name));
  return {};
}

bool Body::flag(std::string_view name) {
  const JsonValue* value = find(name, JsonValue::Kind::boolean, "true or false");
  return value != nullptr && value->number != 0;
}

bool Body::required_flag(std::string_view name) {
  const JsonValue* value = find(name, JsonValue::Kind::boolean, "true or false");
  if (value == nullptr) must_be(name, "true or false");
  return value != nullptr && value->number != 0;
}

std::vector<std::string> Body::texts(std::string_view name) {
  std::vector<std::string> all;
  if (const JsonValue* list = find(name, JsonValue::Kind::list, "a list of strings")) {
    for (const JsonValue& item : list->items) all.push_back(item.text);
  }
  return all;
}

serf::Tags Body::tags(std::string_view name) {
  serf::Tags all;
  if (const JsonValue* object = find(name, JsonValue::Kind::object, "an object of strings")) {
    for (const JsonValue& item : object->items) all[item.key] = item.text;
  }
  return all;
}

std::optional<http::Response> Body::fault() const {
  for (const JsonValue& item : object_.items) {
    if (std::ranges::count(known_, std::string_view{item.key}) > 0) continue;
    return http::problem(422, "bad_value",
                         known_.empty() ? "this request takes no fields"
                                        : std::format("valid fields: {}", join(known_)),
                         item.key);
  }
  return error_;
}

}  // namespace gossipod::app::agent::api
