// Pattern: a regular expression for Serf's filters. It uses RE2 syntax and matches in linear time.
#pragma once

#include <gossipod/error.h>
#include <gossipod/export.h>

#include <memory>
#include <string_view>

namespace gossipod::serf {

class GOSSIPOD_EXPORT Pattern {
 public:
  // Errors: invalid_config (the detail explains why), unsupported (built without RE2).
  [[nodiscard]] static Result<Pattern> compile(std::string_view expression);
  // Matches anywhere in `text`, unless the expression is anchored with ^ and $.
  [[nodiscard]] bool found_in(std::string_view text) const;

 private:
  struct Compiled;
  Pattern() = default;
  std::shared_ptr<const Compiled> compiled_;
};

}  // namespace gossipod::serf
