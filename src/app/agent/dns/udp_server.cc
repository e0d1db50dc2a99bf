#include "app/agent/dns/udp_server.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <format>
#include <system_error>
#include <utility>

#include "app/net/on_io.h"

namespace gossipod::app::agent::dns {
namespace {

// After this many, the thread serves the other interfaces.
constexpr int datagrams_per_batch = 32;
// Absorbs a burst while the thread is busy. The kernel may grant less.
constexpr int receive_buffer_size = 1 << 20;

// Returns the query's destination address and prepares `control` to send from it. The routing table
// chooses the interface, because the return path may differ.
Endpoint prepare_source(cmsghdr& control) {
  auto* const data = reinterpret_cast<unsigned char*>(&control) + CMSG_LEN(0);
  if (control.cmsg_level == IPPROTO_IP) {
    in_pktinfo info{};
    std::memcpy(&info, data, sizeof(info));
    info.ipi_ifindex = 0;
    std::memcpy(data, &info, sizeof(info));
    return *Endpoint::from_address({reinterpret_cast<std::uint8_t*>(&info.ipi_spec_dst), 4}, 0);
  }
  in6_pktinfo info{};
  std::memcpy(&info, data, sizeof(info));
  const Endpoint local = *Endpoint::from_address(info.ipi6_addr.s6_addr, 0);
  if (!local.is_link_local()) info.ipi6_ifindex = 0;
  std::memcpy(data, &info, sizeof(info));
  return local;
}

}  // namespace

Result<runtime::Fd> UdpServer::bind(const SocketAddress& address) {
  const int family = address.storage.ss_family;
  runtime::Fd socket{::socket(family, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)};
  const auto set = [&](int level, int option, int value) {
    return ::setsockopt(socket.get(), level, option, &value, sizeof(value)) == 0;
  };
  if (socket && set(SOL_SOCKET, SO_RCVBUF, receive_buffer_size) &&
      (family == AF_INET ? set(IPPROTO_IP, IP_PKTINFO, 1)
                         : set(IPPROTO_IPV6, IPV6_RECVPKTINFO, 1)) &&
      ::bind(socket.get(), address.get(), address.size) == 0)
    return socket;
  const int code = errno;
  return Error{
      code == EADDRINUSE ? Errc::address_in_use : Errc::system, "",
      std::format("listen udp {}: {}", address.text(), std::generic_category().message(code))};
}

UdpServer::UdpServer(asio::io_context& io, Responder& responder, runtime::Fd socket)
    : responder_{responder}, socket_{std::move(socket)}, watch_{io, socket_.get()} {
  call_when_readable(watch_, [this] {
    const Clock::time_point now = Clock::now();
    for (int i = 0; i < datagrams_per_batch; ++i) {
      if (!answer_one(now)) break;
    }
  });
}

UdpServer::~UdpServer() { watch_.release(); }

bool UdpServer::answer_one(Clock::time_point now) {
  std::array<char, query_size_max> packet;
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(in6_pktinfo))> control{};
  SocketAddress remote;
  iovec data{packet.data(), packet.size()};
  msghdr message{};
  message.msg_name = remote.get();
  message.msg_namelen = remote.size;
  message.msg_iov = &data;
  message.msg_iovlen = 1;
  message.msg_control = control.data();
  message.msg_controllen = control.size();
  const ssize_t size = ::recvmsg(socket_.get(), &message, 0);
  if (size < 0) return false;
  cmsghdr* const destination = CMSG_FIRSTHDR(&message);
  if (destination == nullptr) return true;

  const Client client{*remote.endpoint(), prepare_source(*destination)};
  std::string response =
      responder_.respond({packet.data(), static_cast<std::size_t>(size)}, client, now);
  data = {response.data(), response.size()};
  // If sending fails, the client retries.
  if (!response.empty()) ::sendmsg(socket_.get(), &message, 0);
  return true;
}

}  // namespace gossipod::app::agent::dns
