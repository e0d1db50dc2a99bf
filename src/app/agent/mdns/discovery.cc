#include "app/agent/mdns/discovery.h"

#include <fcntl.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <asio/ip/multicast.hpp>
#include <asio/ip/v6_only.hpp>
#include <cerrno>
#include <format>
#include <utility>

#include "app/net/addresses.h"
#include "app/net/on_io.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

constexpr std::uint16_t mdns_port = 5353;
constexpr std::size_t mdns_packet_bytes_max = 9000;     // RFC 6762, 17
constexpr std::size_t found_per_query_max = 64;         // any one of them knows the other members
constexpr std::chrono::seconds mdns_first_interval{1};  // doubles after each query
constexpr std::chrono::seconds mdns_max_interval{60};
constexpr std::chrono::seconds mdns_response_timeout{5};
constexpr std::chrono::milliseconds mdns_batch_delay{100};

// Asio selects an IPv4 interface by address, but the interface may not have one.
void set_ipv4_multicast(asio::ip::udp::socket& socket, int option, const asio::ip::address& group,
                        unsigned interface) {
  ip_mreqn request{};
  request.imr_multiaddr.s_addr = htonl(group.to_v4().to_uint());
  request.imr_ifindex = static_cast<int>(interface);
  if (setsockopt(socket.native_handle(), IPPROTO_IP, option, &request, sizeof request) != 0) {
    throw std::system_error{errno, std::generic_category()};
  }
}

Result<Interface> mdns_interface_of(const Settings& settings) {
  bool fits = settings.discover.size() <= MdnsService::cluster_bytes_max;
  for (std::string_view rest = settings.discover; fits && !rest.empty();)
    fits = take_until(rest, '.').size() <= MdnsService::cluster_part_bytes_max;
  if (!fits) {
    return settings.complaint(
        "discover",
        std::format("Error starting mDNS listener: the cluster name exceeds {} bytes, or {} "
                    "between dots",
                    MdnsService::cluster_bytes_max, MdnsService::cluster_part_bytes_max));
  }
  const std::string& name =
      settings.mdns_interface.empty() ? settings.interface : settings.mdns_interface;
  auto interface = name.empty() ? Interface{} : find_interface(name);
  if (!interface) {
    return settings.complaint("mdns.interface",
                              "Invalid mDNS network interface: " + to_string(interface.error()));
  }
  return interface;
}

}  // namespace

Result<void> MdnsDiscovery::check(const Settings& settings) {
  if (settings.discover.empty()) return {};
  const auto interface = mdns_interface_of(settings);
  return interface ? Result<void>{} : interface.error();
}

Result<void> MdnsDiscovery::start(const Settings& settings) {
  const auto interface = mdns_interface_of(settings);
  if (!interface) return interface.error();
  std::error_code error;
  if (!settings.mdns_disable_ipv6) error = open("ff02::fb", interface->index);
  if (!settings.mdns_disable_ipv4) error = open("224.0.0.251", interface->index);
  if (families_.empty()) {
    return settings.complaint(
        "discover",
        std::format(
            "Error starting mDNS listener: {}; select a multicast interface with -mdns-iface",
            error.message()));
  }
  service_ = {settings.discover, settings.node_name, host_name()};
  for (Family& family : families_) {
    receive(family.responder, &MdnsDiscovery::on_query);
    receive(family.querier, &MdnsDiscovery::on_response);
  }
  send_query(mdns_first_interval);
  return {};
}

std::error_code MdnsDiscovery::open(const char* group, unsigned interface) {
  const Udp::endpoint all{asio::ip::make_address(group), mdns_port};
  try {
    Family family{all, Udp::socket{io_, all.protocol()}, Udp::socket{io_, all.protocol()}};
    family.responder.set_option(Udp::socket::reuse_address{true});
    if (all.address().is_v4()) {
      family.responder.bind(all);
      set_ipv4_multicast(family.responder, IP_ADD_MEMBERSHIP, all.address(), interface);
      set_ipv4_multicast(family.querier, IP_MULTICAST_IF, all.address(), interface);
    } else {
      family.responder.set_option(asio::ip::v6_only{true});
      family.responder.bind({Udp::v6(), mdns_port});
      family.responder.set_option(
          asio::ip::multicast::join_group{all.address().to_v6(), interface});
      family.querier.set_option(asio::ip::multicast::outbound_interface{interface});
    }
    for (Udp::socket* socket : {&family.responder, &family.querier}) {
      socket->non_blocking(true);
      fcntl(socket->native_handle(), F_SETFD, FD_CLOEXEC);
    }
    families_.push_back(std::move(family));
    return {};
  } catch (const std::system_error& error) {
    log_.info(std::format("agent.mdns: Not listening on {}: {}", group, error.code().message()));
    return error.code();
  }
}

void MdnsDiscovery::receive(Udp::socket& socket, Receiver receiver) {
  socket.async_wait(Udp::socket::wait_read, [this, &socket, receiver](std::error_code error) {
    if (error || stopped_) return;
    std::array<char, mdns_packet_bytes_max> packet{};
    Udp::endpoint from;
    const std::size_t size = socket.receive_from(asio::buffer(packet), from, 0, error);
    if (const auto message = decode_dns({packet.data(), size}))
      (this->*receiver)(socket, from, *message);
    receive(socket, receiver);
  });
}

void MdnsDiscovery::on_query(Udp::socket& socket, const Udp::endpoint& from,
                             const DnsMessage& query) {
  // Answer only link-local queries. For IPv4, binding to the group address ensures this.
  if (from.address().is_v6() && !from.address().to_v6().is_link_local()) return;
  const auto answer = service_.answer(query, node_.node().local_endpoint());
  std::error_code ignored;  // the querier retries
  if (answer) socket.send_to(asio::buffer(encode_dns(*answer)), from, 0, ignored);
}

void MdnsDiscovery::on_response(Udp::socket&, const Udp::endpoint& from,
                                const DnsMessage& response) {
  if (from.port() != mdns_port ||
      std::chrono::steady_clock::now() > queried_at_ + mdns_response_timeout)
    return;
  for (const Endpoint& agent : service_.agents_in(response)) {
    if (quota_ == 0 || !known_.insert(agent).second) continue;
    --quota_;
    if (found_.empty()) call_after(join_timer_, mdns_batch_delay, [this] { join_found(); });
    found_.push_back(to_string(agent));
  }
}

void MdnsDiscovery::send_query(Duration interval) {
  if (stopped_) return;
  known_ = {node_.node().local_endpoint()};
  for (const Member member : node_.node().members()) known_.insert(member.endpoint);
  quota_ = found_per_query_max;
  queried_at_ = std::chrono::steady_clock::now();

  std::error_code error;
  std::size_t sent = 0;
  for (Family& family : families_) {
    sent += family.querier.send_to(asio::buffer(encode_dns(service_.question())), family.group, 0,
                                   error);
  }
  if (sent == 0) log_.error("agent.mdns: Failed to poll for new hosts: " + error.message());
  call_after(query_timer_, interval,
             [this, interval] { send_query(std::min<Duration>(2 * interval, mdns_max_interval)); });
}

void MdnsDiscovery::join_found() {
  if (stopped_) return;
  const auto done = [this](const Result<JoinReport>& report) {
    if (report) return log_.info(std::format("agent.mdns: Joined {} hosts", report->contacted()));
    log_.error("agent.mdns: Failed to join: " + to_string(report.error()));
  };
  joiner_.join(std::exchange(found_, {}), joiner_.configured_replay(), done);
}

}  // namespace gossipod::app::agent
