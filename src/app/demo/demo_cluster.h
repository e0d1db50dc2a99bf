// DemoCluster: the processes of the demo, all that they said, and waiting for what they should say.
//
// Threads: one. Ctrl-C ends every wait; the destructor ends every process.
#pragma once

#include <gossipod/error.h>

#include <chrono>
#include <deque>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "app/os/line_buffer.h"
#include "app/os/process.h"
#include "app/os/signals.h"

namespace gossipod::app {

class DemoCluster {
 public:
  struct Node {
    std::string name;
    Process process;
    LineBuffer lines{1 << 20};
    std::vector<nlohmann::json> said{};  // objects with a "kind"
    std::string text{};                  // the other lines
    [[nodiscard]] bool has_said(std::string_view kind, std::string_view about = {}) const;
    [[nodiscard]] const nlohmann::json* last(std::string_view kind) const;
  };

  // References stay good. What the program said before is not forgotten by the next one.
  [[nodiscard]] Result<Node*> start(std::string name, std::vector<std::string> argv);
  [[nodiscard]] std::deque<Node>& nodes() { return nodes_; }

  // Reads what the processes say until it is true. False: it took too long, or Ctrl-C.
  [[nodiscard]] bool wait(const std::function<bool()>& true_now, std::chrono::milliseconds longest);
  [[nodiscard]] bool interrupted() const { return interrupted_; }

 private:
  void read_for(std::chrono::milliseconds longest);
  void take_lines(Node& node);
  std::deque<Node> nodes_;
  Signals signals_{Signals::Set::stop};
  bool interrupted_ = false;
};

}  // namespace gossipod::app
