#include "app/run/port_watch.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "app/net/tcp_listeners.h"

namespace gossipod::app {
namespace {

std::optional<PortWatch::Ports> listening_ports(const std::vector<Endpoint>& endpoints) {
  const auto listeners = tcp_listeners();
  if (!listeners) return std::nullopt;
  PortWatch::Ports ports;
  for (const TcpListener& listener : *listeners) {
    for (const Endpoint& wanted : endpoints) {
      if (listener.serves(wanted)) ports.insert(wanted.port);
    }
  }
  return ports;
}

}  // namespace

PortWatch::PortWatch(std::vector<Endpoint> endpoints, OnChange on_change)
    : endpoints_{std::move(endpoints)},
      on_change_{std::move(on_change)},
      thread_{[this](const std::stop_token& stop) { watch(stop); }} {}

void PortWatch::hurry() {
  const std::scoped_lock lock{mutex_};
  poll_ports();
  pause_ = pause_min;
  hurried_.notify_all();
}

void PortWatch::watch(const std::stop_token& stop) {
  std::unique_lock lock{mutex_};
  while (!stop.stop_requested()) {
    const Duration pause = pause_;
    if (hurried_.wait_for(lock, stop, pause, [&] { return pause_ < pause; })) continue;
    pause_ = std::min<Duration>(pause + pause / 16, std::chrono::seconds{1});
    poll_ports();
  }
}

void PortWatch::poll_ports() {
  const auto open = listening_ports(endpoints_);
  if (!open) return;
  for (const std::uint16_t port : *open) listening_[port] = true;
  Ports closed;
  for (auto& [port, was_listening] : listening_) {
    if (open->contains(port)) continue;
    // A second poll confirms it, because a server may open the port again at once.
    if (std::exchange(was_listening, false)) {
      pause_ = pause_min;
    } else {
      closed.insert(port);
    }
  }
  if (std::exchange(closed_, closed) != closed) on_change_(closed);
}

}  // namespace gossipod::app
