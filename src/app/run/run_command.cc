#include "app/run/run_command.h"

#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "app/node/gathering.h"
#include "app/node/json_lines.h"
#include "app/node/node_start.h"
#include "app/node/people_lines.h"
#include "app/node/seed_watch.h"
#include "app/node/trace_observer.h"
#include "app/os/output.h"
#include "app/os/service_process.h"
#include "app/os/shell_command.h"
#include "app/os/signal_relay.h"
#include "app/os/signal_watch.h"
#include "app/run/health.h"
#include "app/run/health_watch.h"
#include "app/run/quiet_lines.h"

namespace gossipod::app {
namespace {

constexpr auto accuser = "gossipod run";  // who tells of the death
constexpr Duration goodbye_patience = std::chrono::seconds{5};
constexpr std::chrono::seconds seeds_patience{2};

class ServiceEvents final : public EventHandler {
 public:
  ServiceEvents(const Presenter& presenter, Output& output)
      : presenter_{presenter}, output_{output} {}
  void on_event(const Event& event) override { output_.write(presenter_.event(event)); }

 private:
  const Presenter& presenter_;
  Output& output_;
};

// stdout is the service's. So the lines of `gossipod node` are for stderr, and only for who wants
// them.
bool shows_lines(const NodeOptions& options) { return options.json || options.trace; }

std::unique_ptr<Presenter> make_quiet_presenter(const NodeOptions& options) {
  if (!shows_lines(options)) return std::make_unique<QuietLines>();
  if (options.json) return std::make_unique<JsonLines>();
  const bool coloured = isatty(STDERR_FILENO) == 1 && std::getenv("NO_COLOR") == nullptr;
  return std::make_unique<PeopleLines>(coloured);
}

int explain(const std::string& command, int problem) {
  constexpr int not_found = 127;  // a shell's codes
  constexpr int not_executable = 126;
  std::string why = std::strerror(problem);
  if (problem == ENOENT) {
    const bool there = access(command.c_str(), F_OK) == 0;
    why = there ? "what its first line names is not there" : "there is no such command";
  }
  report({Errc::system, command, why});
  return problem == ENOENT ? not_found : not_executable;
}

Result<void> check(const RunOptions& options, const HealthWatch::Stopped& stopped) {
  if (options.check_http) return check_http(*options.check_http, options.check_timeout, stopped);
  const auto done = run_in_shell("exec >/dev/null\n" + options.check,
                                 {.longest = options.check_timeout, .stopped = stopped});
  return done ? Result<void>{} : done.error();
}

// Some catch the signal and exit with the same code that it would have given them.
bool was_asked_for(int exit_code, SignalRelay& relay) {
  const int signal = exit_code - killed;
  return (signal == SIGTERM || signal == SIGINT) && relay.has_passed(signal);
}

// The member of a running service.
class Membership {
 public:
  Membership(Gossipod node, const RunOptions& options, const Presenter& presenter, Output& output)
      : node_{std::move(node)}, options_{options}, presenter_{presenter}, output_{output} {
    const NodeOptions& given = options_.node;
    output_.write(presenter_.ready(node_.local_member()));
    if (given.wait_for > 0) gathering_.emplace(node_, given.wait_for, presenter_, output_);
    if (!given.seeds.empty()) seeds_.emplace(node_, presenter_, output_, given.seeds);
    if (options_.check.empty() && !options_.check_http) return;
    health_.emplace(
        options_.check_interval,
        [this](const HealthWatch::Stopped& stopped) { return check(options_, stopped); },
        [this](const Result<void>& health) { tell(health); });
  }
  ~Membership() { node_.stop(); }  // ends what the others wait for
  Membership(const Membership&) = delete;
  Membership& operator=(const Membership&) = delete;

  // Waits until the others know.
  void end(bool well) {
    health_.reset();
    // Whoever is just taking us in would not hear it, and believe that we are there.
    if (seeds_) seeds_->wait_tried(seeds_patience);
    const bool namesake = options_.node.config.name == accuser;
    output_.write(
        presenter_.left(well ? node_.leave(goodbye_patience)
                             : node_.fail(namesake ? "gossipod" : accuser, goodbye_patience)));
  }

 private:
  void tell(const Result<void>& health) {
    const std::string& metadata = options_.node.config.metadata;
    if (!health) {
      const std::string why = to_string(health.error());
      output_.write(presenter_.failed("check", why + "; the others see health=failing"));
    } else if (!shows_lines(options_.node)) {  // else there is one
      output_.write("gossipod: check: all is well again\n");
    }
    // Without waiting until all have heard, for the service may end meanwhile: no outcome yet.
    const auto text = health ? metadata : failing_metadata(metadata);
    static_cast<void>(node_.set_metadata(text, Duration{0}));
  }

  Gossipod node_;
  const RunOptions& options_;
  const Presenter& presenter_;
  Output& output_;
  std::optional<Gathering> gathering_;
  std::optional<SeedWatch> seeds_;  // some may be in lists
  std::optional<HealthWatch> health_;
};

}  // namespace

int run_service(const RunOptions& options) {
  block_stop_signals();
  const std::unique_ptr<Presenter> presenter = make_quiet_presenter(options.node);
  Output output{STDERR_FILENO};
  Parts parts;
  parts.handler = std::make_shared<ServiceEvents>(*presenter, output);
  if (options.node.trace) {
    parts.observer = std::make_shared<TraceObserver>(options.node.log, *presenter, output);
  } else {
    parts.observer = std::make_shared<StderrObserver>(options.node.log);
  }
  auto node = start_patiently(options.node.config, parts);
  if (!node) return report(node.error());

  // Before we change what it would inherit.
  const ServiceProcess service = start_service(options.command);
  if (service.problem != 0) return explain(options.command.front(), service.problem);
  signal(SIGPIPE, SIG_IGN);
  take_all_descriptors();

  Membership membership{*std::move(node), options, *presenter, output};
  std::optional<SignalRelay> relay{service.pid};
  const int exit_code = wait_for_end(service);
  const bool well = exit_code == 0 || was_asked_for(exit_code, *relay);
  relay.reset();
  reap(service);
  membership.end(well);
  return exit_code;
}

}  // namespace gossipod::app
