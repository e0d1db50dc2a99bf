#include "app/run/run_options.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/options/optional_option.h"
#include "app/run/health.h"
#include "app/text/duration.h"
#include "app/text/words.h"

namespace gossipod::app {
namespace {

constexpr auto no_command =
    "run: the command to start is missing; it follows \"--\", as in: "
    "gossipod run --bind 127.0.0.1:7946 -- ./server --port 8080";

Error wrong_option(std::string_view option, std::string why) {
  return {Errc::invalid_config, std::string{option}, std::move(why)};
}

}  // namespace

void RunArguments::take_command(int& argc, const char* const* argv) {
  if (argc < 2 || std::string_view{argv[1]} != name) return;
  const char* const* const end = argv + argc;
  const char* const* const mark =
      std::find_if(argv + 2, end, [](std::string_view word) { return word == "--"; });
  if (mark == end) return;
  command_.assign(mark + 1, end);
  argc = static_cast<int>(mark - argv);
}

std::string RunArguments::explain(const CLI::ParseError& error, std::string what) const {
  if (!command_.empty()) return what;
  const auto code = static_cast<CLI::ExitCodes>(error.get_exit_code());
  if (code == CLI::ExitCodes::RequiredError) return no_command;
  if (code == CLI::ExitCodes::ExtrasError) what += "; the command to start follows \"--\"";
  return what;
}

void RunArguments::declare(CLI::App& app) {
  app.footer(
      "What follows -- is the command to start:\n"
      "  gossipod run --bind 127.0.0.1:7946 -- ./server --port 8080");
  add_optional(app, "--check", check_,
               "Shell command that says whether the service is well: exit code 0");
  add_optional(app, "--check-http", check_http_,
               "http://127.0.0.1:PORT/PATH that says so: any answer from 200 to 299");
  app.add_option("--check-interval", check_interval_, "Time between checks")->capture_default_str();
  app.add_option("--check-timeout", check_timeout_, "A check that takes longer has failed")
      ->capture_default_str();
  node_.declare(app);
}

Result<RunOptions> RunArguments::options() const {
  if (command_.empty()) return wrong_option({}, no_command);
  auto node = node_.options();
  if (!node) return node.error();
  RunOptions options;
  options.node = *std::move(node);
  options.command = command_;
  if (check_) {
    if (trimmed(*check_).empty()) return wrong_option("--check", "is empty");
    options.check = *check_;
  }
  if (check_ && check_http_) return wrong_option("--check-http", "is given together with --check");
  if (check_http_) {
    auto target = parse_http_url(*check_http_, "--check-http");
    if (!target) return target.error();
    options.check_http = *std::move(target);
  }
  const auto interval = parse_duration(check_interval_, "--check-interval");
  if (!interval) return interval.error();
  const auto timeout = parse_duration(check_timeout_, "--check-timeout");
  if (!timeout) return timeout.error();
  if (*interval <= Duration{0})
    return wrong_option("--check-interval", "has to be more than nothing");
  if (*timeout <= Duration{0})
    return wrong_option("--check-timeout", "has to be more than nothing");
  options.check_interval = *interval;
  options.check_timeout = *timeout;
  const std::size_t length = options.node.config.metadata.size();
  if ((check_ || check_http_) && length > metadata_room()) {
    return wrong_option("--meta", std::to_string(length) + " bytes; with a check at most " +
                                      std::to_string(metadata_room()) +
                                      ", for the tag of its outcome");
  }
  return options;
}

}  // namespace gossipod::app
