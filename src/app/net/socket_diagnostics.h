// The request that asks the kernel about TCP sockets; see sock_diag(7).
#pragma once

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>

#include <cstdint>

namespace gossipod::app {

struct TcpSocketRequest {
  nlmsghdr header;
  inet_diag_req_v2 body;
};

[[nodiscard]] inline TcpSocketRequest tcp_socket_request(std::uint8_t family) {
  TcpSocketRequest request{};
  request.header.nlmsg_len = sizeof request;
  request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.header.nlmsg_flags = NLM_F_REQUEST;
  request.body.sdiag_family = family;
  request.body.sdiag_protocol = IPPROTO_TCP;
  return request;
}

}  // namespace gossipod::app
