#include "app/net/tcp_listeners.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstring>

#include "app/net/socket_diagnostics.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app {
namespace {

// Appends the listening TCP sockets of one address family; see sock_diag(7).
bool read_listeners(int socket, std::uint8_t family, std::vector<TcpListener>& all) {
  TcpSocketRequest request = tcp_socket_request(family);
  request.header.nlmsg_flags |= NLM_F_DUMP;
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
        all.push_back({*found, reply.body.idiag_uid});
    }
  }
}

}  // namespace

std::optional<std::vector<TcpListener>> tcp_listeners() {
  const runtime::Fd socket{::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG)};
  std::vector<TcpListener> all;
  if (!read_listeners(socket.get(), AF_INET, all) || !read_listeners(socket.get(), AF_INET6, all))
    return std::nullopt;
  return all;
}

}  // namespace gossipod::app
