// AgentWatch: follows the drains of the agent that this member is tied to. While the agent is
// down, its last drains stay in force.
//
// Threads: the callbacks run on its own thread. Stop the node before destroying this object.
#pragma once

#include <gossipod/gossipod.h>

#include <functional>
#include <string>
#include <thread>

namespace gossipod::app {

struct AgentDrains {
  bool host = false;
  std::string services{};  // the value of the drains tag
};

class AgentWatch {
 public:
  // Calls `on_missing` if the agent has not been seen after 10 s.
  AgentWatch(Gossipod& node, std::string agent, std::function<void(const AgentDrains&)> on_drains,
             std::function<void()> on_missing);

 private:
  void watch();

  Gossipod& node_;
  const std::string agent_;
  const std::function<void(const AgentDrains&)> on_drains_;
  const std::function<void()> on_missing_;
  std::jthread thread_;  // last, because it uses the other members
};

}  // namespace gossipod::app
