#include "app/run/run_options.h"

#include <unistd.h>

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "app/checks/check.h"
#include "app/options/cli.h"
#include "app/run/health_metadata.h"
#include "app/text/text.h"
#include "app/text/words.h"
#include "base/value_text.h"

namespace gossipod::app {
namespace {

constexpr auto no_command =
    "run: the command to start is missing; it follows \"--\", as in: "
    "gossipod run -- ./server --port 8080";

Error option_error(std::string_view option, std::string why) {
  return {Errc::invalid_config, std::string{option}, std::move(why)};
}

Result<Duration> positive_duration(std::string_view option, std::string_view text) {
  const auto duration = gossipod::parse_duration(text);
  if (!duration) return option_error(option, "must be a duration such as 200ms or 1.5s");
  if (*duration <= Duration{0}) return option_error(option, "must be greater than zero");
  return *duration;
}

Result<int> positive_count(std::string_view option, std::string_view text) {
  if (const int count = parse_number<int>(text).value_or(0); count > 0) return count;
  return option_error(option, "must be a whole number of at least 1");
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
  if (static_cast<CLI::ExitCodes>(error.get_exit_code()) == CLI::ExitCodes::ExtrasError)
    what += "; the command to start follows \"--\"";
  return what;
}

void RunArguments::declare(CLI::App& app) {
  app.footer("The service's command follows --: gossipod run -- ./server");
  node_.declare(app);
  fleet_.declare(app);
  add_optional(app, "--check", check_,
               "Health check: a shell command that exits with 0 if healthy");
  add_optional(app, "--check-http", check_http_,
               "Health check: an HTTP or HTTPS URL that returns a 2xx status if healthy");
  add_optional(app, "--check-tls-server-name", check_tls_server_name_,
               "Name that an HTTPS check sends as SNI and verifies")
      ->type_name("NAME")
      ->default_str("the URL's host");
  app.add_flag("--check-tls-skip-verify", check_tls_skip_verify_,
               "Accept any certificate in an HTTPS check");
  add_optional(app, "--check-tcp", check_tcp_,
               "Health check: a HOST:PORT that accepts connections if healthy");
  app.add_option("--check-interval", check_interval_, "Time between health checks")
      ->type_name("TIME")
      ->capture_default_str();
  app.add_option("--check-timeout", check_timeout_, "Timeout of a health check")
      ->type_name("TIME")
      ->capture_default_str();
  app.add_option("--check-successes", check_successes_,
                 "Consecutive passed checks that mark the service as passing")
      ->type_name("N")
      ->capture_default_str();
  add_optional(app, "--check-failures", check_failures_,
               "Consecutive failed checks that mark the service as failing")
      ->type_name("N")
      ->default_str("3, or 1 with --fleet");
}

Result<std::optional<CheckDefinition>> RunArguments::check() const {
  const auto interval = positive_duration("--check-interval", check_interval_);
  if (!interval) return interval.error();
  const auto timeout = positive_duration("--check-timeout", check_timeout_);
  if (!timeout) return timeout.error();
  const auto successes = positive_count("--check-successes", check_successes_);
  if (!successes) return successes.error();
  const auto failures =
      positive_count("--check-failures", check_failures_.value_or(fleet_.enabled() ? "1" : "3"));
  if (!failures) return failures.error();
  using Kind = CheckDefinition::Kind;
  std::optional<CheckDefinition> chosen;
  std::string chosen_option;
  for (const auto& [option, kind, target] : {std::tuple{"--check", Kind::command, check_},
                                             std::tuple{"--check-http", Kind::http, check_http_},
                                             std::tuple{"--check-tcp", Kind::tcp, check_tcp_}}) {
    if (!target) continue;
    if (chosen) return option_error(option, "cannot be combined with " + chosen_option);
    chosen_option = option;
    chosen = CheckDefinition{.kind = kind,
                             .target = *target,
                             .tls_skip_verify = check_tls_skip_verify_,
                             .tls_server_name = check_tls_server_name_.value_or(""),
                             .interval = *interval,
                             .timeout = *timeout,
                             .success_before_passing = *successes,
                             .failures_before_critical = *failures};
    const auto valid = validate_check(*chosen);
    if (!valid) return option_error(option, valid.error().detail);
  }
  if ((check_tls_server_name_ || check_tls_skip_verify_) && !(chosen && chosen->uses_tls())) {
    return option_error(
        check_tls_server_name_ ? "--check-tls-server-name" : "--check-tls-skip-verify",
        "needs --check-http with an https:// URL");
  }
  return chosen;
}

void RunArguments::apply_fleet_defaults(Config& config) const {
  // The host's agent has the host name.
  if (!node_.has("name")) {
    config.name += "-" + std::to_string(config.bind.port != 0 ? config.bind.port : getpid());
  }
}

Result<RunOptions> RunArguments::options() const {
  if (command_.empty()) return option_error({}, no_command);
  auto node = node_.options();
  if (!node) return node.error();
  RunOptions options;
  options.node = *std::move(node);
  options.command = command_;
  auto definition = check();
  if (!definition) return definition.error();
  options.check = *std::move(definition);
  auto fleet = fleet_.options(options.node.config.metadata, options.check.has_value());
  if (!fleet) return fleet.error();
  options.fleet = *std::move(fleet);
  if (options.fleet) {
    apply_fleet_defaults(options.node.config);
    const bool has_process_id = !node_.has("name") && options.node.config.bind.port == 0;
    options.fleet->lasting_name =
        has_process_id ? options.command.front() : options.node.config.name;
    if (options.fleet->agent == options.node.config.name)
      return option_error("--agent",
                          "is this member's own name; give the name of the host's agent");
    return options;
  }
  const std::size_t length = options.node.config.metadata.size();
  if (options.check && length > metadata_room) {
    return option_error("--meta",
                        std::to_string(length) + " bytes; with a health check the limit is " +
                            std::to_string(metadata_room) + ", to leave room for the health tag");
  }
  return options;
}

}  // namespace gossipod::app
