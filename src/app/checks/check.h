// One run of a health check, its result, and the validation of its definition.
#pragma once

#include <gossipod/error.h>

#include <cstddef>
#include <functional>
#include <string>

#include "app/checks/check_definition.h"

namespace gossipod::app {

inline constexpr std::size_t check_output_bytes_max = 4096;

struct CheckResult {
  bool passed = false;
  // Raw bytes. The first line is the HTTP status line, the command's exit status or the error. The
  // start of the body or the end of the command's output follows.
  std::string output;
  std::string warning{};     // for the log; HealthWatch omits repetitions
  unsigned http_status = 0;  // 0 without a complete HTTP response
};

// Destroying a run cancels it.
class CheckRun {
 public:
  // Called once, possibly while the run is being constructed. It must not destroy the run.
  using Done = std::function<void(CheckResult)>;
  virtual ~CheckRun() = default;
};

// Validates the target and the HTTP request; the parsers of flags and files check the rest. Does no
// I/O. Fails with invalid_config; the detail names the cause and the remedy.
[[nodiscard]] Result<void> validate_check(const CheckDefinition& check);

}  // namespace gossipod::app
