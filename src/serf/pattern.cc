#include <gossipod/limits.h>
#include <gossipod/serf/pattern.h>

#include <string>

#ifdef GOSSIPOD_WITH_RE2
#include <re2/re2.h>
#endif

namespace gossipod::serf {

#ifdef GOSSIPOD_WITH_RE2

struct Pattern::Compiled : RE2 {
  using RE2::RE2;
};

Result<Pattern> Pattern::compile(std::string_view expression) {
  if (expression.size() > limits::serf_pattern_bytes_max) {
    return Error{Errc::invalid_config, "pattern",
                 "longer than " + std::to_string(limits::serf_pattern_bytes_max) + " bytes"};
  }
  RE2::Options options;
  options.set_log_errors(false);
  options.set_never_capture(true);
  options.set_max_mem(limits::serf_pattern_memory_max);
  Pattern pattern;
  pattern.compiled_ = std::make_shared<const Compiled>(std::string{expression}, options);
  if (pattern.compiled_->ok()) return pattern;
  return Error{Errc::invalid_config, "pattern", pattern.compiled_->error()};
}

bool Pattern::found_in(std::string_view text) const {
  return RE2::PartialMatch({text.data(), text.size()}, *compiled_);
}

#else

Result<Pattern> Pattern::compile(std::string_view) {
  return Error{Errc::unsupported, "pattern",
               "this build has no regular expressions; rebuild with -DGOSSIPOD_RE2=ON"};
}

bool Pattern::found_in(std::string_view) const { return false; }

#endif

}  // namespace gossipod::serf
