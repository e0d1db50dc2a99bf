// Resolves a service name: queries its SRV records, then resolves each target host.
#pragma once

#include <memory>

#include "runtime/resolver/resolver.h"

namespace gossipod::runtime {

// The implementation of resolve() for service names.
[[nodiscard]] std::unique_ptr<Resolver> resolve_service(Loop& loop, const Question& question,
                                                        Resolver::Done done);

}  // namespace gossipod::runtime
