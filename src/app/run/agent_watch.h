// AgentWatch: asks the agent that this member is tied to for its drains. While the agent does not
// respond, its last drains stay in force.
//
// Threads: the callbacks run on its own thread. Stop the node before destroying this object.
#pragma once

#include <gossipod/gossipod.h>

#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "app/services/drain_inbox.h"

namespace gossipod::app {

class AgentWatch {
 public:
  struct Callbacks {
    std::function<void(const ServiceList& drained)> on_drains;  // the first ones, and each change
    std::function<void(bool is_member)> on_silence;             // no response in the first 10 s
  };

  // Borrows the references.
  AgentWatch(Gossipod& node, DrainInbox& inbox, std::string agent, const ServiceList& list,
             Callbacks callbacks);
  ~AgentWatch();
  AgentWatch(const AgentWatch&) = delete;
  AgentWatch& operator=(const AgentWatch&) = delete;

 private:
  void watch();
  [[nodiscard]] std::optional<ServiceList> ask(Duration timeout, bool also_by_stream);
  void await_change();
  void on_message(const DrainMessage& message);

  Gossipod& node_;
  DrainInbox& inbox_;
  const std::string agent_;
  const Callbacks callbacks_;
  std::mutex mutex_;
  std::condition_variable wake_;
  DrainMessage request_;  // the latest
  std::uint64_t answered_id_;
  std::optional<ServiceList> response_;  // not yet taken
  bool changed_ = false;                 // since the latest request, the agent says
  bool stopping_ = false;
  std::jthread thread_;  // last, because it uses the other members
};

}  // namespace gossipod::app
