// Pattern: a regular expression as Serf's filters have them: RE2's syntax, and linear time.
#pragma once

#include <gossipod/error.h>
#include <gossipod/export.h>

#include <memory>
#include <string_view>

namespace gossipod::serf {

class GOSSIPOD_EXPORT Pattern {
 public:
  // invalid_config: the detail says what is wrong with it. unsupported: built without RE2.
  [[nodiscard]] static Result<Pattern> compile(std::string_view expression);
  // Anywhere, unless it has ^ and $.
  [[nodiscard]] bool found_in(std::string_view text) const;

 private:
  struct Compiled;
  Pattern() = default;
  std::shared_ptr<const Compiled> compiled_;
};

}  // namespace gossipod::serf
