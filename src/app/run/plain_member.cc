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
  PlainMember(Gossipod node, std::string metadata, const RunContext& context)
      : node_{std::move(node)}, metadata_{std::move(metadata)}, context_{context} {}

  Gossipod& node() override { return node_; }
  Result<void> leave() override { return node_.leave(std::chrono::seconds{5}); }

  void on_check(ServiceHealth health, const CheckResult& result) override {
    if (advertised_ == health) return;
    if (advertised_ == ServiceHealth::starting && health == ServiceHealth::failing) {
      // Early failures are normal.
      const bool slow =
          std::chrono::steady_clock::now() - started_ >= context_.options.check->interval;
      if (!slow || result.passed) return;
    }
    if (!result.passed) {
      context_.report_failure(result, "advertising health=failing");
    } else if (advertised_ == ServiceHealth::failing) {
      context_.report_recovery();
    }
    const bool was_passing = std::exchange(advertised_, health) == ServiceHealth::passing;
    if (was_passing == result.passed) return;
    // Do not wait for dissemination, because the service may exit in the meantime.
    const auto text = result.passed ? metadata_ : failing_metadata(metadata_);
    static_cast<void>(node_.set_metadata(text, Duration{0}));
  }
  void withdraw(ServiceHealth /*health*/) override {}  // the leave or the failure says it all

 private:
  Gossipod node_;
  const std::string metadata_;  // without the health
  const RunContext context_;
  const std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
  ServiceHealth advertised_ = ServiceHealth::starting;  // which the metadata shows as failing
};

}  // namespace

Result<std::unique_ptr<RunMember>> start_plain_member(const RunContext& context, Parts parts) {
  parts.handler = std::make_shared<PlainEvents>(context);
  Config& config = context.options.node.config;
  const std::string metadata = config.metadata;
  if (context.options.check) config.metadata = failing_metadata(metadata);
  auto node = start_node(config, parts);
  if (!node) return node.error();
  return std::unique_ptr<RunMember>{
      std::make_unique<PlainMember>(*std::move(node), metadata, context)};
}

}  // namespace gossipod::app
