// Forward declarations for CLI11. Its header defines global validators, so each translation unit
// that includes it compiles a large part of that library.
#pragma once

namespace CLI {  // NOLINT(readability-identifier-naming): the library's name
class App;
class ParseError;
}  // namespace CLI
