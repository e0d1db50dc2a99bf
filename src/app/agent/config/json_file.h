// Parses hand-written JSON files. Values carry their line number.
//
// Errors never include a value, because it may be a key.
#pragma once

#include <gossipod/error.h>
#include <gossipod/serf/types.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app::agent {

inline constexpr std::string_view no_zero_byte = R"(written without a zero byte (\u0000))";

struct JsonValue {
  enum class Kind : std::uint8_t { null, boolean, number, string, list, object };
  Kind kind = Kind::null;
  std::size_t line = 1;
  std::string key{};  // in the enclosing object
  std::string text{};
  double number = 0;  // 0 or 1 for a boolean
  std::vector<JsonValue> items{};

  // A string without a zero byte.
  [[nodiscard]] bool is_text() const { return kind == Kind::string && !text.contains('\0'); }
  // Templates write null, "", [] or {} for what they do not set.
  [[nodiscard]] bool is_blank() const {
    return kind != Kind::boolean && kind != Kind::number && text.empty() && items.empty();
  }
};

// Null unless the object has that key with a value of that kind.
[[nodiscard]] const JsonValue* json_member(const JsonValue& object, std::string_view key,
                                           JsonValue::Kind kind);

// Fails unless the `version` of a state file is `format`.
[[nodiscard]] Result<void> check_format(const JsonValue& file, int format, const std::string& path);

// UTF-8, or UTF-16 with a byte-order mark. `path` is for errors.
[[nodiscard]] Result<JsonValue> parse_json(std::string_view bytes, const std::string& path);
[[nodiscard]] Result<JsonValue> read_json(const std::string& path);
[[nodiscard]] Result<std::string> read_small_file(const std::string& path);  // up to 1 MiB
// The same, but the error omits a path that may be the secret itself.
[[nodiscard]] Result<std::string> read_secret_file(const std::string& path);

[[nodiscard]] Result<serf::Tags> tags_of(const JsonValue& object, const std::string& path);
// Sorted and indented, as Serf writes them.
[[nodiscard]] std::string json_text(const serf::Tags& tags);

[[nodiscard]] Error reading_error(const std::string& path, int error_number);
[[nodiscard]] Error decoding_error(const std::string& path, std::size_t line,
                                   std::string_view what);

}  // namespace gossipod::app::agent
