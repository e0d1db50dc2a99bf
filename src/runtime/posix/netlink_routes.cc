// Route lookups on Linux, through netlink.
#include "runtime/posix/system.h"

#ifdef GOSSIPOD_HAS_NETLINK

#include <linux/netlink.h>
#include <linux/rtnetlink.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>

#include "runtime/sockets/routes.h"

namespace gossipod::runtime {
namespace {

Fd open_netlink(unsigned groups) {
  Fd fd = Fd::close_on_fork(
      [] { return ::socket(AF_NETLINK, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, NETLINK_ROUTE); });
  sockaddr_nl address{};
  address.nl_family = AF_NETLINK;
  address.nl_groups = groups;
  const auto* as_address = reinterpret_cast<const sockaddr*>(&address);
  if (!fd || ::bind(fd.get(), as_address, sizeof address) != 0) return {};
  return fd;
}

// The request that "ip route get" sends.
struct RouteRequest {
  nlmsghdr header{};
  rtmsg route{};
  rtattr attribute{};
  std::array<std::uint8_t, 16> address{};
};
static_assert(offsetof(RouteRequest, route) == NLMSG_HDRLEN);
static_assert(offsetof(RouteRequest, address) == offsetof(RouteRequest, attribute) + RTA_LENGTH(0));

RouteRequest route_request(const Endpoint& to) {
  const Bytes address = to.address();
  RouteRequest request;
  request.header.nlmsg_len =
      static_cast<std::uint32_t>(offsetof(RouteRequest, address) + address.size());
  request.header.nlmsg_type = RTM_GETROUTE;
  request.header.nlmsg_flags = NLM_F_REQUEST;
  request.route.rtm_family = to.is_v4() ? AF_INET : AF_INET6;
  request.route.rtm_dst_len = static_cast<std::uint8_t>(8 * address.size());
  request.attribute.rta_type = RTA_DST;
  request.attribute.rta_len = static_cast<std::uint16_t>(RTA_LENGTH(address.size()));
  std::ranges::copy(address, request.address.begin());
  return request;
}

template <class T>
T read_as(Bytes bytes) {
  T value{};
  std::memcpy(&value, bytes.data(), std::min(sizeof value, bytes.size()));
  return value;
}

// Extracts the preferred source address from the kernel's response.
std::optional<Endpoint> source_in(Bytes answer) {
  constexpr std::size_t attributes_at = NLMSG_LENGTH(sizeof(rtmsg));
  if (answer.size() < attributes_at) return std::nullopt;
  if (read_as<nlmsghdr>(answer).nlmsg_type != RTM_NEWROUTE) return std::nullopt;
  if (read_as<rtmsg>(answer.subspan(NLMSG_HDRLEN)).rtm_type != RTN_UNICAST) return std::nullopt;
  Bytes rest = answer.subspan(attributes_at);
  while (rest.size() >= sizeof(rtattr)) {
    const auto attribute = read_as<rtattr>(rest);
    if (attribute.rta_len < sizeof(rtattr) || attribute.rta_len > rest.size()) break;
    if (attribute.rta_type == RTA_PREFSRC) {
      return Endpoint::from_address(rest.first(attribute.rta_len).subspan(RTA_LENGTH(0)), 0);
    }
    rest = rest.subspan(std::min<std::size_t>(RTA_ALIGN(attribute.rta_len), rest.size()));
  }
  return std::nullopt;
}

}  // namespace

std::optional<Endpoint> default_source(Family family) {
  const RouteRequest request = route_request(remote_address(family));
  const Fd fd = open_netlink(0);
  if (!fd || ::send(fd.get(), &request, request.header.nlmsg_len, 0) < 0) return std::nullopt;
  std::array<std::uint8_t, 4096> answer{};  // the response is ready when send() returns
  const ssize_t size = ::recv(fd.get(), answer.data(), answer.size(), 0);
  return size > 0 ? source_in(Bytes{answer}.first(static_cast<std::size_t>(size))) : std::nullopt;
}

Fd watch_network() {
  return open_netlink(RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR | RTMGRP_IPV4_ROUTE |
                      RTMGRP_IPV6_ROUTE);
}

}  // namespace gossipod::runtime

#endif
