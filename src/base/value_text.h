// Parses option values as users type them. Surrounding whitespace is ignored.
#pragma once

#include <gossipod/time.h>

#include <cstdint>
#include <optional>
#include <string_view>

namespace gossipod {

// Go's syntax ("1m30s", "1.5h", "-2ms", "0"), with optional spaces around a unit.
[[nodiscard]] std::optional<Duration> parse_duration(std::string_view text);

// true, on, yes, t or 1, and their opposites, in any case.
[[nodiscard]] std::optional<bool> parse_bool(std::string_view text);

// Decimal, or hexadecimal after 0x.
[[nodiscard]] std::optional<std::int64_t> parse_integer(std::string_view text);

}  // namespace gossipod
