#include "app/run/port_watch.h"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <optional>
#include <utility>

#include "runtime/sockets/fd.h"

namespace gossipod::app {
namespace {

// Appends the listening TCP sockets of one address family; see sock_diag(7).
bool read_listeners(int socket, std::uint8_t family, std::vector<Endpoint>& all) {
  struct {
    nlmsghdr header;
    inet_diag_req_v2 body;
  } request{};
  request.header.nlmsg_len = sizeof request;
  request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.header.nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
  request.body.sdiag_family = family;
  request.body.sdiag_protocol = IPPROTO_TCP;
  request.body.idiag_states = 1U << TCP_LISTEN;
  if (send(socket, &request, sizeof request, 0) < 0) return false;
  for (std::array<char, 8192> bytes{};;) {
    const ssize_t count = recv(socket, bytes.data(), bytes.size(), MSG_DONTWAIT);
    if (count <= 0) return false;
    const auto end = static_cast<std::size_t>(count);
    struct {
      nlmsghdr header;
      inet_diag_msg body;
    } reply{};
    for (std::size_t at = 0; at < end; at += NLMSG_ALIGN(reply.header.nlmsg_len)) {
      std::memcpy(&reply, &bytes.at(at), std::min(sizeof reply, end - at));
      if (reply.header.nlmsg_type != SOCK_DIAG_BY_FAMILY)
        return reply.header.nlmsg_type == NLMSG_DONE;
      const Bytes ip{reinterpret_cast<const std::uint8_t*>(reply.body.id.idiag_src),
                     family == AF_INET ? sizeof(in_addr) : sizeof(in6_addr)};
      if (const auto found = Endpoint::from_address(ip, ntohs(reply.body.id.idiag_sport)))
        all.push_back(*found);
    }
  }
}

std::optional<PortWatch::Ports> listening_ports(const std::vector<Endpoint>& endpoints) {
  const runtime::Fd socket{::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG)};
  std::vector<Endpoint> listeners;
  if (!read_listeners(socket.get(), AF_INET, listeners) ||
      !read_listeners(socket.get(), AF_INET6, listeners))
    return std::nullopt;
  PortWatch::Ports ports;
  for (const Endpoint& listener : listeners) {
    for (const Endpoint& wanted : endpoints) {
      if (listener == wanted || (listener.port == wanted.port && listener.is_unspecified()))
        ports.insert(wanted.port);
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
  const std::lock_guard lock{mutex_};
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
