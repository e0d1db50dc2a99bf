// ZeroMQ's XPUB and SUB sockets over TCP. ZMQ_XPUB_NODROP makes the sender wait instead of dropping
// messages. The queues are raised from 1,000 messages to the size of gossipod's, which makes ZeroMQ
// faster. The sockets last as long as the process.
#include "transport.h"

#ifdef GOSSIPOD_WITH_ZEROMQ

#include <gossipod/limits.h>
#include <zmq.h>

#include <array>
#include <thread>

namespace gossipod::bench {
namespace {

void require_zeromq(int result) {
  if (result < 0) give_up("failed", zmq_strerror(zmq_errno()));
}

class ZeroMqTransport final : public Transport {
 public:
  explicit ZeroMqTransport(std::size_t message_bytes)
      : queue_messages_{
            static_cast<int>(limits::multicast_window_bytes / (message_bytes + overhead_bytes))} {}

  std::string listen() override {
    socket_ = zmq_socket(zmq_ctx_new(), ZMQ_XPUB);
    set(ZMQ_SNDHWM, queue_messages_);
    set(ZMQ_XPUB_NODROP, 1);
    set(ZMQ_XPUB_VERBOSE, 1);
    set(ZMQ_RCVTIMEO, static_cast<int>(std::chrono::milliseconds{step_timeout}.count()));
    require_zeromq(zmq_bind(socket_, "tcp://127.0.0.1:*"));
    std::array<char, 64> address{};
    std::size_t size = address.size();
    require_zeromq(zmq_getsockopt(socket_, ZMQ_LAST_ENDPOINT, address.data(), &size));
    return address.data();
  }
  void await_receivers(std::size_t count) override {
    for (char subscription = 0; count > 0; --count) {
      require_zeromq(zmq_recv(socket_, &subscription, 1, 0));
    }
  }
  void send(std::string_view message) override {
    require_zeromq(zmq_send(socket_, message.data(), message.size(), 0));
  }

  void receive(const std::string& /*name*/, const std::string& address, Tally& tally) override {
    socket_ = zmq_socket(zmq_ctx_new(), ZMQ_SUB);
    set(ZMQ_RCVHWM, queue_messages_);
    require_zeromq(zmq_setsockopt(socket_, ZMQ_SUBSCRIBE, "", 0));
    require_zeromq(zmq_connect(socket_, address.c_str()));
    std::thread{[socket = socket_, &tally] {
      zmq_msg_t message;
      zmq_msg_init(&message);
      while (zmq_msg_recv(&message, socket, 0) >= 0) {
        tally.count({static_cast<const char*>(zmq_msg_data(&message)), zmq_msg_size(&message)});
      }
    }}.detach();
  }

 private:
  void set(int option, int value) {
    require_zeromq(zmq_setsockopt(socket_, option, &value, sizeof value));
  }

  static constexpr std::size_t overhead_bytes = 96;  // that gossipod counts for each message

  const int queue_messages_;
  void* socket_ = nullptr;
};

}  // namespace

std::unique_ptr<Transport> zeromq_transport(std::size_t message_bytes) {
  return std::make_unique<ZeroMqTransport>(message_bytes);
}

}  // namespace gossipod::bench

#else

std::unique_ptr<gossipod::bench::Transport> gossipod::bench::zeromq_transport(
    std::size_t /*message_bytes*/) {
  give_up("absent", "libzmq is not installed");
}

#endif
