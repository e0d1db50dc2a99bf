// MdnsService: builds and interprets the mDNS messages of a cluster's agents. Does no I/O.
//
// Names are case-sensitive because Serf treats "Prod" and "prod" as different clusters.
#pragma once

#include <gossipod/endpoint.h>

#include <optional>
#include <string>
#include <vector>

#include "app/agent/mdns/dns_message.h"

namespace gossipod::app::agent {

struct MdnsService {
  // These keep the service's DNS labels within 63 bytes, and an instance's name within 253.
  static constexpr std::size_t cluster_part_bytes_max = 57;  // between dots
  static constexpr std::size_t cluster_bytes_max = 107;

  std::string cluster;
  std::string node;
  std::string host;

  [[nodiscard]] DnsMessage question() const;
  // Includes each requested record once. Returns nullopt if the query is not for this agent.
  [[nodiscard]] std::optional<DnsMessage> answer(const DnsMessage& query,
                                                 const Endpoint& ours) const;
  [[nodiscard]] std::vector<Endpoint> agents_in(const DnsMessage& response) const;
};

}  // namespace gossipod::app::agent
