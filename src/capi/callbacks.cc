#include "capi/callbacks.h"

#include <algorithm>
#include <string>

#include "capi/failures.h"

namespace gossipod::capi {

Fact::Level Callbacks::level() const noexcept {
  const std::int32_t level = given_.log_level;
  if (level == 0) return Fact::Level::warning;
  return static_cast<Fact::Level>(
      std::clamp<std::int32_t>(level, GOSSIPOD_LOG_TRACE, GOSSIPOD_LOG_ERROR) - GOSSIPOD_LOG_TRACE);
}

void Callbacks::on_log_record(const Fact& fact) noexcept {
  if (given_.on_log == nullptr) return StderrObserver{level()}.on_log_record(fact);
  const std::string line = call_or_default([&] { return to_string(fact); });
  if (line.empty()) return;  // out of memory
  given_.on_log(given_.user, static_cast<std::int32_t>(fact.level) + GOSSIPOD_LOG_TRACE,
                line.c_str());
}

}  // namespace gossipod::capi
