#include "app/run/run_member.h"

#include "app/checks/http_response.h"

namespace gossipod::app {

void RunContext::report_failure(const CheckResult& result, const std::string& consequence) const {
  const std::string line = result.output.substr(0, result.output.find('\n'));
  const auto status = parse_status_line(line);
  const std::string reason = status ? "answered " + std::to_string(*status) : line;
  output.write(presenter.failed("check", reason + "; " + consequence));
}

void RunContext::report_pass(const std::string& consequence) const {
  // Verbose output shows the update event instead.
  if (!is_verbose()) output.write("gossipod: check: " + consequence + "\n");
}

}  // namespace gossipod::app
