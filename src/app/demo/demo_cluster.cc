#include "app/demo/demo_cluster.h"

#include <poll.h>

#include <algorithm>
#include <system_error>
#include <utility>

namespace gossipod::app {

bool DemoCluster::Node::has_said(std::string_view kind, std::string_view about) const {
  return std::any_of(said.begin(), said.end(), [&](const nlohmann::json& line) {
    return line["kind"] == kind && (about.empty() || line.value("node", "") == about);
  });
}

const nlohmann::json* DemoCluster::Node::last(std::string_view kind) const {
  const auto found = std::find_if(said.rbegin(), said.rend(),
                                  [&](const nlohmann::json& line) { return line["kind"] == kind; });
  return found == said.rend() ? nullptr : &*found;
}

Result<DemoCluster::Node*> DemoCluster::start(std::string name, std::vector<std::string> argv) {
  Node& node = nodes_.emplace_back();
  node.name = std::move(name);
  const int error = node.process.start(std::move(argv), {});
  if (error == 0) return &node;
  nodes_.pop_back();
  return Error{Errc::system, "", std::generic_category().message(error)};
}

bool DemoCluster::wait(const std::function<bool()>& true_now, std::chrono::milliseconds longest) {
  const auto deadline = std::chrono::steady_clock::now() + longest;
  for (;;) {
    if (true_now()) return true;
    const auto left = deadline - std::chrono::steady_clock::now();
    if (left <= left.zero() || interrupted_) return false;
    // Not longer, because a process that ends wakes nobody.
    constexpr std::chrono::milliseconds look_again{50};
    read_for(std::min(std::chrono::ceil<std::chrono::milliseconds>(left), look_again));
  }
}

void DemoCluster::read_for(std::chrono::milliseconds longest) {
  std::vector<pollfd> polled;
  for (Node& node : nodes_) polled.push_back({node.process.output().get(), POLLIN, 0});
  polled.push_back({signals_.descriptor(), POLLIN, 0});
  if (poll(polled.data(), polled.size(), static_cast<int>(longest.count())) <= 0) return;
  if (polled.back().revents != 0) interrupted_ = true;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    if (polled[i].revents != 0) take_lines(nodes_[i]);
  }
}

void DemoCluster::take_lines(Node& node) {
  std::string bytes;
  read_or_close(node.process.output(), bytes);
  node.lines.add(bytes);
  while (const auto line = node.lines.next()) {
    nlohmann::json object = nlohmann::json::parse(*line, nullptr, false);
    if (object.is_object() && object.contains("kind")) {
      node.said.push_back(std::move(object));
    } else {
      node.text += *line + "\n";
    }
  }
}

}  // namespace gossipod::app
