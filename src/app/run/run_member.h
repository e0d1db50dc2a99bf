// RunMember: the cluster member of `gossipod run`, in a plain cluster or in an agent fleet.
//
// Threads: any. Ownership: borrows the RunContext's objects.
#pragma once

#include <gossipod/gossipod.h>

#include <memory>
#include <string>

#include "app/checks/check.h"
#include "app/node/presenter.h"
#include "app/os/output.h"
#include "app/run/run_options.h"
#include "app/services/service_tag.h"

namespace gossipod::app {

struct RunContext {
  RunOptions& options;
  const Presenter& presenter;
  Output& output;

  // The service owns stdout, so the output of `gossipod node` goes to stderr, and only on request.
  [[nodiscard]] bool is_verbose() const { return options.node.json || options.node.trace; }
  // Prints the reason of a failed check, followed by `consequence`.
  void report_failure(const CheckResult& result, const std::string& consequence) const {
    const std::string reason = result.http_status != 0
                                   ? "answered " + std::to_string(result.http_status)
                                   : result.output.substr(0, result.output.find('\n'));
    output.write(presenter.failed("check", reason + "; " + consequence));
  }
  void report_pass(const std::string& consequence) const {
    // Verbose output shows the update event instead.
    if (!is_verbose()) output.write("gossipod: check: " + consequence + "\n");
  }
  void report_recovery() const { report_pass("the service is healthy again"); }
};

class RunMember {
 public:
  virtual ~RunMember() = default;

  [[nodiscard]] virtual Gossipod& node() = 0;
  virtual Result<void> leave() = 0;

  virtual void on_check(ServiceHealth health, const CheckResult& result) = 0;
  // The service is about to get a signal that may or may not stop it.
  virtual void on_signal() {}
  // Advertises a final health for a service that is ending. Only the first call counts.
  virtual void withdraw(ServiceHealth health) = 0;
};

// Both wipe the keys in the options.
[[nodiscard]] Result<std::unique_ptr<RunMember>> start_plain_member(const RunContext& context,
                                                                    Parts parts);
[[nodiscard]] Result<std::unique_ptr<RunMember>> start_fleet_member(const RunContext& context,
                                                                    const FleetOptions& fleet,
                                                                    Parts parts);

}  // namespace gossipod::app
