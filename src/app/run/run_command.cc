#include "app/run/run_command.h"

#include <unistd.h>

#include <asio/io_context.hpp>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <format>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include "app/checks/health_watch.h"
#include "app/node/node_start.h"
#include "app/node/people_lines.h"
#include "app/node/trace_observer.h"
#include "app/os/output.h"
#include "app/os/process.h"
#include "app/os/signals.h"
#include "app/run/run_member.h"
#include "app/run/signal_relay.h"
#include "app/run/unit_relay.h"
#include "app/services/run_protocol.h"
#include "app/text/text.h"

namespace gossipod::app {
namespace {

constexpr Duration failure_timeout = std::chrono::seconds{5};
constexpr std::chrono::seconds first_join_timeout{2};
constexpr std::chrono::milliseconds startup_check_interval{50};

// The default output: only errors and the result of --wait-for, in the format of the log.
class QuietLines final : public Presenter {
 public:
  [[nodiscard]] std::string gathered(std::size_t members) const override {
    return std::format("gossipod: the cluster has {} members\n", members);
  }
  [[nodiscard]] std::string joined(const Result<JoinReport>& report) const override {
    return report ? "" : failed("join", to_string(report.error()));
  }
  [[nodiscard]] std::string left(const Result<void>& result) const override {
    return result ? "" : failed("leave", to_string(result.error()));
  }
  [[nodiscard]] std::string failed(std::string_view command, std::string_view why) const override {
    return std::format("gossipod: {}: {}\n", escaped(command), escaped(why));
  }

  [[nodiscard]] std::string ready(const Member&) const override { return {}; }
  [[nodiscard]] std::string event(const Event&) const override { return {}; }
  [[nodiscard]] std::string members(std::span<const Member>) const override { return {}; }
  [[nodiscard]] std::string sent(const Result<void>&) const override { return {}; }
  [[nodiscard]] std::string pinged(std::string_view, const Result<Duration>&) const override {
    return {};
  }
  [[nodiscard]] std::string stats(const Stats&) const override { return {}; }
  [[nodiscard]] std::string keys(std::span<const std::vector<std::uint8_t>>) const override {
    return {};
  }
  [[nodiscard]] std::string removed(std::string_view, const Result<void>&) const override {
    return {};
  }
  [[nodiscard]] std::string state(std::string_view, const State&) const override { return {}; }
  [[nodiscard]] std::string trace(const Fact&) const override { return {}; }
};

std::unique_ptr<Presenter> make_quiet_presenter(const NodeOptions& options) {
  if (options.json) return make_json_lines();
  if (!options.trace) return std::make_unique<QuietLines>();
  return make_people_lines(supports_colour(STDERR_FILENO));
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

// Runs the check on a thread of its own.
class CheckThread {
 public:
  CheckThread(const CheckDefinition& check, HealthWatch::OnResult on_result)
      : watch_{loop_, check, {.startup_interval = startup_check_interval}, std::move(on_result)} {}
  ~CheckThread() { io_.stop(); }

 private:
  asio::io_context io_{1};
  CheckLoop loop_{io_};
  HealthWatch watch_;
  std::jthread thread_{[this] { io_.run(); }};
};

// Joins the cluster and checks the service while it runs.
class Membership {
 public:
  Membership(RunMember& member, const RunContext& context) : member_{member}, context_{context} {
    const auto& [options, presenter, output] = context;
    const NodeOptions& given = options.node;
    Gossipod& node = member.node();
    output.write(presenter.ready(node.local_member()));
    if (given.wait_for > 0) readiness_ = report_readiness(node, given.wait_for, presenter, output);
    if (!given.seeds.empty()) {
      const auto give_up = [this] {
        misconfigured_ = true;
        kill(getpid(), SIGTERM);  // the SignalRelay stops the service
      };
      seeds_.emplace(given.seeds, join_from_feed(node, presenter, output, give_up), &node);
    }
    if (options.check) check_.emplace(*options.check, std::bind_front(&Membership::on_check, this));
  }
  ~Membership() { member_.node().stop(); }  // unblocks the members' threads
  Membership(const Membership&) = delete;
  Membership& operator=(const Membership&) = delete;

  // Blocks until the leave or the failure has been gossiped.
  void end(bool graceful) {
    check_.reset();
    // A seed that is still processing our join would miss the message and list us as alive.
    if (seeds_) seeds_->await_first_read(first_join_timeout);
    const std::string_view by = failure_reporter(context_.options.node.config.name);
    context_.output.write(context_.presenter.left(
        graceful ? member_.leave() : member_.node().fail(by, failure_timeout)));
  }
  // True if the service was stopped because this member can never join.
  [[nodiscard]] bool misconfigured() const { return misconfigured_; }

 private:
  void on_check(ServiceHealth health, const CheckResult& result) {
    member_.on_check(health, result);
    if (!result.warning.empty())
      context_.output.write(context_.presenter.failed("check", result.warning));
  }

  RunMember& member_;
  const RunContext context_;
  std::atomic<bool> misconfigured_ = false;
  std::jthread readiness_;
  std::optional<SeedFeed> seeds_;
  std::optional<CheckThread> check_;
};

Process::Exit supervise(RunOptions& options) {
  reserve_standard_streams();
  const sigset_t mask = Signals::block(Signals::Set::forwarded);
  const std::unique_ptr<Presenter> presenter = make_quiet_presenter(options.node);
  Output output{STDERR_FILENO};
  Parts parts;
  parts.observer =
      std::make_shared<TraceObserver>(options.node.log, *presenter, output, options.node.trace);
  const RunContext context{options, *presenter, output};
  const auto started = options.fleet ? start_fleet_member(context, *options.fleet, parts)
                                     : start_plain_member(context, parts);
  if (!started) return {.number = print_error(to_string(started.error()))};
  RunMember& member = **started;

  auto service = std::make_unique<Process>();
  Process::Options launch{.inherit = true, .signal_mask = mask, .parent_death_signal = SIGTERM};
  UnitRelay unit{launch};
  const int error = service->start(options.command, std::move(launch));
  if (error != 0) return {.number = report_start_failure(options.command.front(), error)};
  unit.on_started(service->pid());
  raise_descriptor_limit();  // only now, so that the service inherits the original limit

  Membership membership{member, context};
  const auto on_signal = [&](int number, pid_t sender, bool stops) {
    unit.on_signal(number, sender);
    if (!stops) return member.on_signal();
    member.withdraw(ServiceHealth::maintenance);
    unit.on_stop();
  };
  SignalRelay relay{[&] { return unit.service(); }, on_signal};
  const Process::Exit exit = unit.await_exit(service);
  const int exit_code = exit.code();
  // Announcing the end may have to wait for the first join or for a stop signal.
  member.withdraw(exit_code == 0 ? ServiceHealth::maintenance : ServiceHealth::failing);
  unit.on_exited();
  membership.end(exit_code == 0 || relay.explains(exit_code));
  return membership.misconfigured() ? Process::Exit{.number = 1} : exit;
}

}  // namespace

int run_service(RunOptions& options) {
  const Process::Exit exit = supervise(options);
  UnitRelay::repeat_death(exit);
  return exit.code();
}

}  // namespace gossipod::app
