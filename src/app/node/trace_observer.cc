#include "app/node/trace_observer.h"

#include <format>

namespace gossipod::app {

TraceObserver::TraceObserver(Fact::Level log, const Presenter& presenter, Output& output,
                             bool trace)
    : log_{log},
      trace_{trace},
      presenter_{presenter},
      queue_{[&output](std::string_view lines) { output.write(lines); },
             {waiting_bytes_max, std::nullopt, [&presenter](std::size_t count) {
                return presenter.failed(
                    "trace",
                    std::format("{} messages are not shown: the reader is too slow", count));
              }}} {}

void TraceObserver::on_log_record(const Fact& fact) noexcept {
  if (trace_ && (fact.id == Fact::Id::message_sent || fact.id == Fact::Id::message_received)) {
    queue_.write(presenter_.trace(fact));
  } else if (fact.level >= log_) {
    print_error(to_string(fact));
  }
}

}  // namespace gossipod::app
