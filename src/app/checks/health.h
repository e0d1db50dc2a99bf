// Health: derives a service's health from consecutive check results.
#pragma once

#include "app/checks/check_definition.h"
#include "app/services/service_tag.h"

namespace gossipod::app {

class Health {
 public:
  Health(const CheckDefinition& check, ServiceHealth initial);

  // Returns the health after this result.
  ServiceHealth on_check(bool passed);

 private:
  const int successes_needed_;
  const int failures_needed_;
  int successes_ = 0;
  int failures_ = 0;
  ServiceHealth health_;
};

}  // namespace gossipod::app
