// MdnsService: what the agents of a cluster ask and answer by mDNS. No sockets.
//
// Names are compared with their case: to Serf "Prod" and "prod" are two clusters.
#pragma once

#include <gossipod/endpoint.h>

#include <optional>
#include <string>
#include <vector>

#include "app/agent/mdns/dns_message.h"

namespace gossipod::app::agent {

struct MdnsService {
  // So that its label has 63 bytes at most.
  static constexpr std::size_t cluster_bytes_max = 57;

  std::string cluster;
  std::string node;
  std::string host;

  [[nodiscard]] DnsMessage question() const;
  // Each record once, however often it is asked for. None: it is not about us.
  [[nodiscard]] std::optional<DnsMessage> answer(const DnsMessage& query,
                                                 const Endpoint& ours) const;
  [[nodiscard]] std::vector<Endpoint> agents_in(const DnsMessage& response) const;
};

}  // namespace gossipod::app::agent
