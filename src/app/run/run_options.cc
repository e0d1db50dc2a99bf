#include "app/run/run_options.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/options/optional_option.h"
#include "app/run/health.h"
#include "app/text/words.h"
#include "base/value_text.h"

namespace gossipod::app {
namespace {

constexpr auto no_command =
    "run: the command to start is missing; it follows \"--\", as in: "
    "gossipod run --bind 127.0.0.1:7946 -- ./server --port 8080";

Error option_error(std::string_view option, std::string why) {
  return {Errc::invalid_config, std::string{option}, std::move(why)};
}

Result<Duration> positive_duration(std::string_view option, std::string_view text) {
  const auto duration = gossipod::parse_duration(text);
  if (!duration) return option_error(option, "must be a duration such as 200ms or 1.5s");
  if (*duration <= Duration{0}) return option_error(option, "must be greater than zero");
  return *duration;
}

}  // namespace

void RunArguments::take_command(std::vector<std::string>& words) {
  const auto mark = std::ranges::find(words, "--");
  if (mark == words.end() || words.front() != name) return;
  command_.assign(mark + 1, words.end());
  words.erase(mark, words.end());
}

std::string RunArguments::explain(const CLI::ParseError& error, std::string what) const {
  if (!command_.empty()) return what;
  const auto code = static_cast<CLI::ExitCodes>(error.get_exit_code());
  if (code == CLI::ExitCodes::RequiredError) return no_command;
  if (code == CLI::ExitCodes::ExtrasError) what += "; the command to start follows \"--\"";
  return what;
}

void RunArguments::declare(CLI::App& app) {
  app.footer("The service's command follows --: gossipod run --bind 127.0.0.1:7946 -- ./server");
  node_.declare(app);
  add_optional(app, "--check", check_,
               "Health check: a shell command that exits with 0 if healthy");
  add_optional(app, "--check-http", check_http_,
               "Health check: a local http:// URL that returns a 2xx status if healthy");
  app.add_option("--check-interval", check_interval_, "Time between health checks")
      ->type_name("TIME")
      ->capture_default_str();
  app.add_option("--check-timeout", check_timeout_, "Timeout of a health check")
      ->type_name("TIME")
      ->capture_default_str();
}

Result<RunOptions> RunArguments::options() const {
  if (command_.empty()) return option_error({}, no_command);
  auto node = node_.options();
  if (!node) return node.error();
  RunOptions options;
  options.node = *std::move(node);
  options.command = command_;
  if (check_) {
    if (trimmed(*check_).empty()) return option_error("--check", "is empty");
    options.check = *check_;
  }
  if (check_ && check_http_) return option_error("--check-http", "cannot be combined with --check");
  if (check_http_) {
    auto target = parse_http_url(*check_http_, "--check-http");
    if (!target) return target.error();
    options.check_http = *std::move(target);
  }
  const auto interval = positive_duration("--check-interval", check_interval_);
  if (!interval) return interval.error();
  const auto timeout = positive_duration("--check-timeout", check_timeout_);
  if (!timeout) return timeout.error();
  options.check_interval = *interval;
  options.check_timeout = *timeout;
  const std::size_t length = options.node.config.metadata.size();
  if ((check_ || check_http_) && length > metadata_room()) {
    return option_error("--meta",
                        std::to_string(length) + " bytes; with a health check the limit is " +
                            std::to_string(metadata_room()) + ", to leave room for the health tag");
  }
  return options;
}

}  // namespace gossipod::app
