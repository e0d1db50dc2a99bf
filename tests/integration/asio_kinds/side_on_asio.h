// Implements Side with the Asio variant that the including file selects.
#pragma once

#include <gossipod/asio.h>
#include <gossipod/gossipod.h>

#include <chrono>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "integration/asio_kinds/side.h"
#include "integration/cluster/world.h"

namespace gossipod::test {
namespace {

class SideOnAsio final : public Side {
 public:
  explicit SideOnAsio(const Config& config) : node_{started(config, on(loop_))} { listen(); }

  void turn() override {
    loop_->turn(1ms);
    context_.poll();
  }
  [[nodiscard]] std::string address() const override { return to_string(node_.local_endpoint()); }
  [[nodiscard]] std::size_t members() const override { return node_.members().size(); }
  [[nodiscard]] std::string received() const override { return received_; }

  void join(const std::string& seed) override {
    const std::vector<std::string> seeds{seed};
    face_.async_join(seeds, JoinOptions{.longest = patience},
                     [this](const Result<JoinReport>& joined) { complete(joined); });
  }
  void send(const std::string& member, const std::string& text) override {
    face_.async_send_reliable(
        member, text, [this](const Result<void>& sent) { complete(sent); }, patience);
  }
  void wait_forever() override {
    face_.async_wait_until(
        [](const Members& members) { return members.size() == 99; },
        asio::bind_cancellation_slot(signal_.slot(),
                                     [this](const Result<Members>& found) { complete(found); }));
  }
  void cancel() override { signal_.emit(asio::cancellation_type::terminal); }
  void leave() override {
    face_.async_leave([this](const Result<void>& left) { complete(left); }, patience);
  }

 private:
  static Parts on(std::shared_ptr<Loop> loop) {
    Parts parts;
    parts.loop = std::move(loop);
    return parts;
  }
  void listen() {
    face_.async_next_event([this](const Result<Event>& event) {
      if (!event) return;
      if (event->kind == Event::Kind::message) received_ += event->data;
      listen();
    });
  }
  template <class T>
  void complete(const Result<T>& result) {
    done = result ? "ok" : to_string(result.error().code);
  }

  asio::io_context context_{1};
  std::shared_ptr<AsioLoop> loop_ = std::make_shared<AsioLoop>(context_);
  asio::cancellation_signal signal_;
  std::string received_;
  Gossipod node_;
  AsioGossipod face_{node_, context_.get_executor()};
};

}  // namespace
}  // namespace gossipod::test
