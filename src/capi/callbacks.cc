#include "capi/callbacks.h"

#include <algorithm>
#include <string>

#include "capi/failures.h"
#include "capi/views.h"

namespace gossipod::capi {

void EventCallback::on_event(const Event& event) {
  callbacks_->await_begin();
  const EventView view{event};
  callbacks_->given().on_event(callbacks_->given().user, &view);
}

Fact::Level LogCallback::level() const noexcept {
  const std::int32_t level = callbacks_->given().log_level;
  if (level == 0) return Fact::Level::warning;
  return static_cast<Fact::Level>(
      std::clamp<std::int32_t>(level, GOSSIPOD_LOG_TRACE, GOSSIPOD_LOG_ERROR) - GOSSIPOD_LOG_TRACE);
}

void LogCallback::on_fact(const Fact& fact) noexcept {
  if (callbacks_->given().on_log == nullptr) return StderrObserver{level()}.on_fact(fact);
  const std::string line = call_or_default([&] { return to_string(fact); });
  if (line.empty()) return;  // out of memory
  callbacks_->given().on_log(callbacks_->given().user,
                             static_cast<std::int32_t>(fact.level) + GOSSIPOD_LOG_TRACE,
                             line.c_str());
}

}  // namespace gossipod::capi
