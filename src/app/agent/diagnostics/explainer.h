// Explainer: builds the report for `gossipod explain`. Only the node that declares a member dead
// has the evidence, so the explainer connects to the port of a suspected or failed member itself.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>

#include "app/agent/catalog/context.h"
#include "app/agent/diagnostics/explanation.h"
#include "app/text/event_json.h"

namespace gossipod::app::agent {

class Explainer {
 public:
  explicit Explainer(Context& context) : context_{context} {}

  // Errors: unknown_member.
  void explain(const std::string& name, const SerfAsync::Done<Json>& done);

 private:
  void try_port(const Endpoint& endpoint, const std::function<void(PortState)>& done);
  void estimate(const std::string& name, const std::function<void(std::optional<Duration>)>& done);
  [[nodiscard]] Result<Json> report(const std::string& name, PortState port,
                                    std::optional<Duration> estimate) const;

  Context& context_;
  std::chrono::steady_clock::time_point second_ends_;
  std::size_t ports_tried_ = 0;  // in the current second
  std::size_t estimates_ = 0;    // in progress
};

}  // namespace gossipod::app::agent
