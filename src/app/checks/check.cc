#include "app/checks/check.h"

#include <utility>

#include "app/checks/check_connection.h"
#include "app/checks/http_check.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

Error invalid_check(std::string why) { return {Errc::invalid_config, {}, std::move(why)}; }

}  // namespace

Result<void> validate_check(const CheckDefinition& check) {
  if (check.kind == CheckDefinition::Kind::http) return validate_http_check(check);
  if (check.kind == CheckDefinition::Kind::command) {
    if (!trimmed(check.args.empty() ? check.target : check.args.front()).empty()) return {};
    return invalid_check("the command is empty; give one that exits with 0 if healthy");
  }
  if (parse_check_address(check.target)) return {};
  // The message does not repeat the value, which may be a URL with a password.
  return invalid_check(
      "the address must have the form HOST:PORT, such as 127.0.0.1:8080 or [::1]:8080");
}

}  // namespace gossipod::app
