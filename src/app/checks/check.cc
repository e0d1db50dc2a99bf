#include "app/checks/check.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/checks/check_connection.h"
#include "app/checks/http_check.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

Error invalid_check(std::string why) { return {Errc::invalid_config, {}, std::move(why)}; }

Result<void> validate_command_check(const CheckDefinition& check) {
  if (!check.args.empty() && !check.target.empty()) {
    return invalid_check("a check cannot have both a command and args; remove one");
  }
  if (trimmed(check.args.empty() ? check.target : check.args.front()).empty()) {
    return invalid_check("the command is empty; give one that exits with 0 if healthy");
  }
  const auto has_zero = [](std::string_view text) { return text.find('\0') != std::string::npos; };
  if (has_zero(check.target) || std::ranges::any_of(check.args, has_zero)) {
    return invalid_check("the command contains a zero byte; remove it");
  }
  return {};
}

}  // namespace

Result<void> validate_check(const CheckDefinition& check) {
  if (check.interval <= Duration{0}) return invalid_check("the interval must be greater than zero");
  if (check.timeout <= Duration{0}) return invalid_check("the timeout must be greater than zero");
  if (check.success_before_passing < 1) {
    return invalid_check("success_before_passing must be at least 1");
  }
  if (check.failures_before_critical < 1) {
    return invalid_check("failures_before_critical must be at least 1");
  }
  if (check.kind == CheckDefinition::Kind::http) return validate_http_check(check);
  if (check.method != "GET" || !check.headers.empty() || !check.body.empty()) {
    return invalid_check("method, header and body apply only to an http check; remove them");
  }
  if (check.kind == CheckDefinition::Kind::command) return validate_command_check(check);
  if (parse_check_address(check.target)) return {};
  // The message does not repeat the value, which may be a URL with a password.
  return invalid_check(
      "the address must have the form HOST:PORT, such as 127.0.0.1:8080 or [::1]:8080");
}

}  // namespace gossipod::app
