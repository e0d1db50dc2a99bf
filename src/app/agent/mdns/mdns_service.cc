#include "app/agent/mdns/mdns_service.h"

#include <algorithm>

namespace gossipod::app::agent {
namespace {

std::string service_name(const std::string& cluster) { return "_serf_" + cluster + "._tcp.local"; }

}  // namespace

DnsMessage MdnsService::question() const {
  return {.questions = {{service_name(cluster), DnsType::ptr}}};
}

std::optional<DnsMessage> MdnsService::answer(const DnsMessage& query, const Endpoint& ours) const {
  if (query.response) return std::nullopt;
  DnsMessage response{query.id, true};
  const auto add = [&](const DnsRecord& record, bool implied) {
    const bool wanted =
        implied || std::ranges::any_of(query.questions, [&](const DnsRecord& asked) {
          return (asked.type == record.type || asked.type == DnsType::any) &&
                 asked.name == record.name;
        });
    if (wanted) response.records.push_back(record);
    return wanted;
  };
  const std::string service = service_name(cluster);
  const std::string instance = node.substr(0, 128) + "." + service;  // 255 bytes at most
  const std::string text = "Serf '" + cluster + "' cluster";
  const Bytes ip = ours.address();

  add({"_services._dns-sd._udp.local", DnsType::ptr, service}, false);
  const bool browsed = add({service, DnsType::ptr, instance}, false);
  const bool located = add({instance, DnsType::srv, host, ours.port}, browsed);
  add({host, ours.is_v4() ? DnsType::a : DnsType::aaaa, {ip.begin(), ip.end()}}, located);
  add({instance, DnsType::txt, static_cast<char>(text.size()) + text}, browsed);
  if (response.records.empty()) return std::nullopt;
  return response;
}

std::vector<Endpoint> MdnsService::agents_in(const DnsMessage& response) const {
  std::vector<Endpoint> agents;
  if (!response.response) return agents;
  const std::string suffix = "." + service_name(cluster);
  for (const DnsRecord& service : response.records) {
    if (service.type != DnsType::srv || service.port == 0 || !service.name.ends_with(suffix))
      continue;
    for (const DnsRecord& ip : response.records) {
      if ((ip.type != DnsType::a && ip.type != DnsType::aaaa) || ip.name != service.data) continue;
      const auto agent = Endpoint::from_address(as_bytes(ip.data), service.port);
      if (!agent || agent->is_unspecified() || agent->is_group() || agent->is_link_local())
        continue;
      agents.push_back(*agent);
      break;
    }
  }
  return agents;
}

}  // namespace gossipod::app::agent
