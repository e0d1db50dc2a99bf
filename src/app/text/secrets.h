// Removes credentials from text that quotes a user's URL, command or mistyped value.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

// Writes <hidden> in place of padded base64 keys, the user information and query of URLs, and the
// values of variables, flags and headers that are named like a password or a token. It judges by
// form alone, so a value that is known to be secret must not be quoted in the first place.
[[nodiscard]] std::string without_secrets(std::string_view text);
// The same for a program and its arguments, which have no zero bytes.
[[nodiscard]] std::vector<std::string> without_secrets(std::span<const std::string> args);

}  // namespace gossipod::app
