// The member of a plain cluster, which advertises a failing service in its metadata.
#include <chrono>
#include <memory>
#include <utility>

#include "app/node/node_start.h"
#include "app/run/health_metadata.h"
#include "app/run/run_member.h"

namespace gossipod::app {
namespace {

class PlainEvents final : public EventHandler {
 public:
  explicit PlainEvents(const RunContext& context) : context_{context} {}
  void on_event(const Event& event) override {
    context_.output.write(context_.presenter.event(event));
  }

 private:
  const RunContext context_;
};

class PlainMember final : public RunMember {
 public:
  PlainMember(Gossipod node, const RunContext& context)
      : node_{std::move(node)}, context_{context} {}

  Gossipod& node() override { return node_; }
  Result<void> leave() override { return node_.leave(std::chrono::seconds{5}); }

  // The delay gives the service time to start.
  [[nodiscard]] HealthWatch::Options watch_options(const CheckDefinition& check) const override {
    return {.initial = ServiceHealth::passing, .first_delay = check.interval};
  }
  void on_check(ServiceHealth health, const CheckResult& result) override {
    if (std::exchange(advertised_, health) == health) return;
    if (result.passed) {
      context_.report_recovery();
    } else {
      context_.report_failure(result, "advertising health=failing");
    }
    // Do not wait for dissemination, because the service may exit in the meantime.
    const std::string& metadata = context_.options.node.config.metadata;
    const auto text = result.passed ? metadata : failing_metadata(metadata);
    static_cast<void>(node_.set_metadata(text, Duration{0}));
  }
  void withdraw(ServiceHealth /*health*/) override {}  // the leave or the failure says it all

 private:
  Gossipod node_;
  const RunContext context_;
  ServiceHealth advertised_ = ServiceHealth::passing;
};

}  // namespace

Result<std::unique_ptr<RunMember>> start_plain_member(const RunContext& context, Parts parts) {
  parts.handler = std::make_shared<PlainEvents>(context);
  auto node = start_node(context.options.node.config, parts);
  if (!node) return node.error();
  return std::unique_ptr<RunMember>{std::make_unique<PlainMember>(*std::move(node), context)};
}

}  // namespace gossipod::app
