// ServiceDefinition: one service of the agent, as a config file describes it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/checks/check.h"
#include "app/services/service_tag.h"

namespace gossipod::app::agent {

struct NamedCheck {
  std::string name{};  // for logs and the status page
  CheckDefinition definition{};

  friend bool operator==(const NamedCheck&, const NamedCheck&) = default;
};

struct ServiceDefinition {
  std::string name{};
  std::string id{};        // an optional second name, known only to this agent
  std::uint16_t port = 0;  // 0 if it has none
  std::vector<NamedCheck> checks{};
  std::string origin{};   // the file and line
  std::string address{};  // empty: the agent's own
  std::vector<std::string> tags{};
  std::string member{};  // that provides it; empty for the agent itself

  [[nodiscard]] Service advertised(ServiceHealth health) const {
    return {name, port, health, address, tags};
  }
};

}  // namespace gossipod::app::agent
