#include "app/run/run_command.h"

#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "app/checks/health_watch.h"
#include "app/net/http_status.h"
#include "app/node/json_lines.h"
#include "app/node/node_start.h"
#include "app/node/people_lines.h"
#include "app/node/readiness.h"
#include "app/node/seed_watch.h"
#include "app/node/trace_observer.h"
#include "app/os/output.h"
#include "app/os/process.h"
#include "app/os/signals.h"
#include "app/run/health_metadata.h"
#include "app/run/quiet_lines.h"
#include "app/run/signal_relay.h"

namespace gossipod::app {
namespace {

constexpr auto reporter = "gossipod run";  // the name under which a failure is announced
constexpr Duration leave_timeout = std::chrono::seconds{5};
constexpr std::chrono::seconds first_join_timeout{2};

class ServiceEvents final : public EventHandler {
 public:
  ServiceEvents(const Presenter& presenter, Output& output)
      : presenter_{presenter}, output_{output} {}
  void on_event(const Event& event) override { output_.write(presenter_.event(event)); }

 private:
  const Presenter& presenter_;
  Output& output_;
};

// The service owns stdout, so the output of `gossipod node` goes to stderr, and only on request.
bool is_verbose(const NodeOptions& options) { return options.json || options.trace; }

std::unique_ptr<Presenter> make_quiet_presenter(const NodeOptions& options) {
  if (!is_verbose(options)) return std::make_unique<QuietLines>();
  if (options.json) return std::make_unique<JsonLines>();
  return std::make_unique<PeopleLines>(supports_colour(STDERR_FILENO));
}

int report_start_failure(const std::string& command, int error) {
  constexpr int not_found = 127;  // the exit codes of a shell
  constexpr int not_executable = 126;
  std::string reason = std::strerror(error);
  if (error == ENOENT) {
    const bool exists = access(command.c_str(), F_OK) == 0;
    reason = exists ? "the interpreter in the script's #! line was not found" : "command not found";
  }
  print_error(to_string(Error{Errc::system, command, reason}));
  return error == ENOENT ? not_found : not_executable;
}

std::string failure_reason(const CheckResult& result) {
  if (const auto status = final_http_status(result.output)) {
    return "answered " + std::to_string(*status);
  }
  return result.output.substr(0, result.output.find('\n'));
}

// The cluster member that represents a running service.
class Membership {
 public:
  Membership(Gossipod node, const RunOptions& options, const Presenter& presenter, Output& output)
      : node_{std::move(node)}, options_{options}, presenter_{presenter}, output_{output} {
    const NodeOptions& given = options_.node;
    output_.write(presenter_.ready(node_.local_member()));
    if (given.wait_for > 0) readiness_.emplace(node_, given.wait_for, presenter_, output_);
    if (!given.seeds.empty()) seeds_.emplace(node_, presenter_, output_, given.seeds);
    if (!options_.check) return;
    // The delay gives the service time to start.
    health_.emplace(
        *options_.check,
        HealthWatch::Options{.initial = advertised_, .first_delay = options_.check->interval},
        [this](ServiceHealth health, const CheckResult& result) { publish(health, result); });
  }
  ~Membership() { node_.stop(); }  // unblocks the members' threads
  Membership(const Membership&) = delete;
  Membership& operator=(const Membership&) = delete;

  // Blocks until the leave or the failure has been gossiped.
  void end(bool graceful) {
    health_.reset();
    // A seed that is still processing our join would miss the message and list us as alive.
    if (seeds_) seeds_->wait_tried(first_join_timeout);
    const bool same_name = options_.node.config.name == reporter;
    output_.write(
        presenter_.left(graceful ? node_.leave(leave_timeout)
                                 : node_.fail(same_name ? "gossipod" : reporter, leave_timeout)));
  }

 private:
  void publish(ServiceHealth health, const CheckResult& result) {
    if (std::exchange(advertised_, health) == health) return;
    const std::string& metadata = options_.node.config.metadata;
    if (!result.passed) {
      const std::string why = failure_reason(result);
      output_.write(presenter_.failed("check", why + "; advertising health=failing"));
    } else if (!is_verbose(options_.node)) {  // verbose output shows the update event
      output_.write("gossipod: check: the service is healthy again\n");
    }
    // Do not wait for dissemination, because the service may exit in the meantime.
    const auto text = result.passed ? metadata : failing_metadata(metadata);
    static_cast<void>(node_.set_metadata(text, Duration{0}));
  }

  Gossipod node_;
  const RunOptions& options_;
  const Presenter& presenter_;
  Output& output_;
  ServiceHealth advertised_ = ServiceHealth::passing;
  std::optional<Readiness> readiness_;
  std::optional<SeedWatch> seeds_;
  std::optional<HealthWatch> health_;
};

}  // namespace

int run_service(RunOptions& options) {
  reserve_standard_streams();
  const sigset_t mask = Signals::block(Signals::Set::forwarded);
  const std::unique_ptr<Presenter> presenter = make_quiet_presenter(options.node);
  Output output{STDERR_FILENO};
  Parts parts;
  parts.handler = std::make_shared<ServiceEvents>(*presenter, output);
  parts.observer =
      std::make_shared<TraceObserver>(options.node.log, *presenter, output, options.node.trace);
  auto node = start_node(options.node.config, parts);
  if (!node) return print_error(to_string(node.error()));

  Process service;
  const int error = service.start(
      options.command, {.inherit = true, .signal_mask = mask, .parent_death_signal = SIGTERM});
  if (error != 0) return report_start_failure(options.command.front(), error);
  raise_descriptor_limit();  // only now, so that the service inherits the original limit

  Membership membership{*std::move(node), options, *presenter, output};
  SignalRelay relay{service};
  const int exit_code = service.exited(true)->code();
  membership.end(exit_code == 0 || relay.explains(exit_code));
  return exit_code;
}

}  // namespace gossipod::app
