#include "app/net/local_peers.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstdint>
#include <cstring>
#include <fstream>
#include <limits>

#include "app/net/socket_address.h"
#include "app/net/socket_diagnostics.h"

namespace gossipod::app {
namespace {

// The kernel reports all users that a user namespace does not map under one id.
std::optional<uid_t> id_of_unmapped_users() {
  std::uint64_t mapped = 0;
  std::ifstream ranges{"/proc/self/uid_map"};
  for (std::uint64_t inside = 0, outside = 0, count = 0; ranges >> inside >> outside >> count;)
    mapped += count;
  if (mapped == std::numeric_limits<uid_t>::max()) return std::nullopt;
  constexpr uid_t kernel_default = 65534;
  uid_t id = 0;
  return std::ifstream{"/proc/sys/kernel/overflowuid"} >> id ? id : kernel_default;
}

// Asks for the socket that connects `peer` to `own`; see sock_diag(7). An IPv4 request also finds
// an IPv6 socket with IPv4-mapped addresses.
std::optional<inet_diag_msg> find_peer_socket(int diagnostics, const SocketAddress& own,
                                              const SocketAddress& peer) {
  const auto from = peer.endpoint();
  const auto to = own.endpoint();
  if (!from || !to) return std::nullopt;
  TcpSocketRequest request = tcp_socket_request(from->is_v4() ? AF_INET : AF_INET6);
  inet_diag_sockid& id = request.body.id;
  id.idiag_sport = htons(from->port);
  id.idiag_dport = htons(to->port);
  std::memcpy(id.idiag_src, from->address().data(), from->address().size());
  std::memcpy(id.idiag_dst, to->address().data(), to->address().size());
  if (!from->is_v4())
    id.idiag_if = reinterpret_cast<const sockaddr_in6*>(peer.get())->sin6_scope_id;
  id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;

  // The kernel queues its single reply before send() returns.
  struct {
    nlmsghdr header;
    inet_diag_msg body;
  } reply{};
  constexpr auto reply_bytes = static_cast<ssize_t>(sizeof reply);
  if (::send(diagnostics, &request, sizeof request, 0) < 0 ||
      ::recv(diagnostics, &reply, sizeof reply, MSG_DONTWAIT) != reply_bytes ||
      reply.header.nlmsg_type != SOCK_DIAG_BY_FAMILY)
    return std::nullopt;
  return reply.body;
}

// A closed socket has no inode, and may be reported as root's. If no connection matches, the kernel
// reports a listener on the peer's port instead.
bool is_held_connection(const inet_diag_msg& socket) {
  return socket.idiag_inode != 0 && socket.idiag_state != TCP_LISTEN &&
         socket.idiag_state != TCP_SYN_SENT;
}

}  // namespace

LocalPeers::LocalPeers()
    : diagnostics_{::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG)},
      ambiguous_user_{id_of_unmapped_users()} {}

std::optional<uid_t> LocalPeers::user_of(int connection) const {
  SocketAddress own;
  SocketAddress peer;
  const auto is_connected = [&] { return ::getpeername(connection, peer.get(), &peer.size) == 0; };
  if (::getsockname(connection, own.get(), &own.size) != 0 || !is_connected()) return std::nullopt;
  const auto found = find_peer_socket(diagnostics_.get(), own, peer);
  // After a reset, the addresses may already belong to another user's connection.
  if (!found || !is_held_connection(*found) || !is_connected()) return std::nullopt;
  if (found->idiag_uid == ambiguous_user_) return std::nullopt;
  return found->idiag_uid;
}

bool is_root_or_self(std::optional<uid_t> user) {
  return user && (*user == 0 || *user == ::geteuid());
}

}  // namespace gossipod::app
