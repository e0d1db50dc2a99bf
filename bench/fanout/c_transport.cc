// Broadcasts of the C API.
#include <gossipod/c.h>

#include <array>
#include <utility>

#include "transport.h"

namespace gossipod::bench {
namespace {

constexpr std::int64_t timeout_ns = Duration{step_timeout}.count();

void require_ok(gossipod_status status) {
  if (status == GOSSIPOD_OK) return;
  give_up(status == GOSSIPOD_UNSUPPORTED ? "absent" : "failed", gossipod_status_name(status));
}

void count_event(void* tally, const gossipod_event* event) {
  if (event->kind != GOSSIPOD_EVENT_MESSAGE) return;
  static_cast<Tally*>(tally)->count({event->data.data, event->data.size});
}

class CTransport final : public Transport {
 public:
  explicit CTransport(Options options) : options_{std::move(options)} {}

  std::string listen() override {
    start("sender", nullptr);
    std::array<char, 64> address{};
    gossipod_local_address(node_.get(), address.data(), address.size());
    return address.data();
  }
  void await_receivers(std::size_t count) override {
    require_ok(gossipod_wait_members(node_.get(), count + 1, timeout_ns, nullptr));
  }
  void send(std::string_view message) override {
    require_ok(gossipod_broadcast_within(node_.get(), message.data(), message.size(), timeout_ns,
                                         nullptr));
  }

  void receive(const std::string& name, const std::string& address, Tally& tally) override {
    start(name, &tally);
    const char* const seed = address.c_str();
    require_ok(gossipod_join(node_.get(), &seed, 1, timeout_ns, nullptr, nullptr));
  }

 private:
  void start(std::string_view name, Tally* tally) {
    gossipod_config* const config = gossipod_config_new();
    const auto set = [&](const char* option, std::string_view text) {
      require_ok(gossipod_config_set(config, option, text.data(), text.size(), nullptr));
    };
    set("name", name);
    set("addr", "127.0.0.1");
    set("port", "0");
    set("io_backend", options_.body() == Body::asio ? "asio" : "io_uring");
    set("broadcast_bandwidth", std::to_string(raised_bandwidth));
    if (options_.count("keys", 0) > 0) set("key", "000102030405060708090a0b0c0d0e0f");
    gossipod_handlers handlers{};
    handlers.struct_size = sizeof handlers;
    handlers.user = tally;
    handlers.on_event = tally != nullptr ? count_event : nullptr;
    handlers.log_level = GOSSIPOD_LOG_ERROR;
    gossipod_node* node = nullptr;
    require_ok(gossipod_start(config, &handlers, &node, nullptr));
    node_.reset(node);
    gossipod_config_free(config);
  }

  const Options options_;
  std::unique_ptr<gossipod_node, decltype(&gossipod_node_free)> node_{nullptr, gossipod_node_free};
};

}  // namespace

std::unique_ptr<Transport> c_transport(const Options& options) {
  return std::make_unique<CTransport>(options);
}

}  // namespace gossipod::bench
