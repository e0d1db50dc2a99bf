// Broadcasts and direct messages of the C++ API.
#include <gossipod/gossipod.h>

#include <utility>
#include <vector>

#include "silent.h"
#include "transport.h"

namespace gossipod::bench {
namespace {

class MessageCounter final : public EventHandler {
 public:
  explicit MessageCounter(Tally& tally) : tally_{tally} {}
  void on_message(const Endpoint& /*from*/, std::string_view data) override { tally_.count(data); }

 private:
  Tally& tally_;
};

class NodeTransport final : public Transport {
 public:
  NodeTransport(Options options, bool direct) : options_{std::move(options)}, direct_{direct} {}

  std::string listen() override {
    start("sender", nullptr);
    return to_string(node_->local_endpoint());
  }
  void await_receivers(std::size_t count) override {
    require(
        node_->wait_until([&](const Members& all) { return all.size() > count; }, step_timeout));
    for (const Member member : node_->members()) {
      if (member.name != "sender") receivers_.push_back(member.name);
    }
  }
  void send(std::string_view message) override {
    if (!direct_) return require(node_->broadcast_within(message, step_timeout));
    for (const std::string& receiver : receivers_) require(node_->send(receiver, message));
  }
  [[nodiscard]] bool is_reliable() const override { return !direct_; }

  void receive(const std::string& name, const std::string& address, Tally& tally) override {
    start(name, std::make_shared<MessageCounter>(tally));
    require(node_->join(address, step_timeout));
  }

 private:
  void start(std::string_view name, std::shared_ptr<EventHandler> handler) {
    Parts parts;
    parts.handler = std::move(handler);
    parts.observer = std::make_shared<Silent>();
    auto node = Gossipod::start(fanout_config(options_, name), parts);
    require(node);
    node_ = std::make_unique<Gossipod>(*std::move(node));
  }

  const Options options_;
  const bool direct_;
  std::unique_ptr<Gossipod> node_;
  std::vector<std::string> receivers_;
};

}  // namespace

Config fanout_config(const Options& options, std::string_view name) {
  auto config = options.config(name).with_broadcast_bandwidth(raised_bandwidth).build();
  require(config);
  return *std::move(config);
}

std::unique_ptr<Transport> node_transport(const Options& options, bool direct) {
  return std::make_unique<NodeTransport>(options, direct);
}

}  // namespace gossipod::bench
