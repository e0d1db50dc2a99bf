// The HTTPS health check: the HTTP check in a TLS session. Defined only in a build with TLS.
#pragma once

#include <memory>

#include "app/checks/check.h"
#include "app/checks/check_loop.h"

namespace gossipod::app {

// The check's timeout starts once the trust store is loaded.
[[nodiscard]] std::unique_ptr<CheckRun> start_https_check(CheckLoop& loop,
                                                          const CheckDefinition& check,
                                                          const CheckRun::Done& done);

}  // namespace gossipod::app
