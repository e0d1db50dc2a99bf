#include "app/run/run_member.h"

namespace gossipod::app {

void RunContext::report_failure(const CheckResult& result, const std::string& consequence) const {
  const std::string reason = result.http_status != 0
                                 ? "answered " + std::to_string(result.http_status)
                                 : result.output.substr(0, result.output.find('\n'));
  output.write(presenter.failed("check", reason + "; " + consequence));
}

void RunContext::report_pass(const std::string& consequence) const {
  // Verbose output shows the update event instead.
  if (!is_verbose()) output.write("gossipod: check: " + consequence + "\n");
}

}  // namespace gossipod::app
