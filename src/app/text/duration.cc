#include "app/text/duration.h"

#include <fmt/format.h>

#include <chrono>

namespace gossipod::app {

std::string in_seconds(Duration duration) {
  return fmt::format("{:g} s", std::chrono::duration<double>{duration}.count());
}

}  // namespace gossipod::app
