#include "app/checks/health.h"

namespace gossipod::app {

Health::Health(const CheckDefinition& check, ServiceHealth initial)
    : successes_needed_{check.success_before_passing},
      failures_needed_{check.failures_before_critical},
      health_{initial} {}

ServiceHealth Health::on_check(bool passed) {
  (passed ? failures_ : successes_) = 0;
  int& count = passed ? successes_ : failures_;
  const int needed = passed ? successes_needed_ : failures_needed_;
  if (count < needed) ++count;
  if (count >= needed) health_ = passed ? ServiceHealth::passing : ServiceHealth::failing;
  return health_;
}

}  // namespace gossipod::app
