#include "app/run/run_member.h"

#include "app/net/http_status.h"

namespace gossipod::app {

void RunContext::report_failure(const CheckResult& result, const std::string& consequence) const {
  const auto status = final_http_status(result.output);
  const std::string reason = status ? "answered " + std::to_string(*status)
                                    : result.output.substr(0, result.output.find('\n'));
  output.write(presenter.failed("check", reason + "; " + consequence));
}

void RunContext::report_pass(const std::string& consequence) const {
  // Verbose output shows the update event instead.
  if (!is_verbose()) output.write("gossipod: check: " + consequence + "\n");
}

}  // namespace gossipod::app
