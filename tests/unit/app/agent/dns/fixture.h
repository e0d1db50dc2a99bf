// A responder with members, and no sockets.
#pragma once

#include <gtest/gtest.h>

#include <format>

#include "app/agent/dns/responder.h"
#include "app/agent/mdns/dns_message.h"
#include "serf/messages.h"

namespace gossipod::app::agent::dns {

inline Endpoint ip(std::string_view text) { return Endpoint::from_ip(text, 7946).value(); }

inline std::string query_for(const std::string& name, DnsType type, std::size_t edns_size = 0) {
  std::string packet = encode_dns({.id = 0x1234, .questions = {{name, type}}});
  if (edns_size == 0) return packet;
  packet[11] = 1;
  return packet + '\0' + dns_numbers({41, edns_size, 0, 0, 0});
}

// "RCODE[ tc] ANSWERS/AUTHORITIES/ADDITIONALS"
inline std::string summary(std::string_view response) {
  if (response.empty()) return "nothing";
  const auto word = [&](std::size_t index) { return DnsReader{response, 2 * index}.number(2); };
  constexpr std::array codes{"NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED"};
  return std::format("{}{} {}/{}/{}", codes.at(word(1) & 15), word(1) & 0x200 ? " tc" : "", word(3),
                     word(4), word(5));
}

struct DnsFixture : testing::Test {
  void put(const std::string& name, std::string_view address,
           const serf::Tags& tags = {{"role", "web"}, {"port", "80"}}) {
    MemberRecord member{};
    member.name = name;
    member.endpoint = ip(address);
    member.metadata = *serf::encode_tags(tags, 5);
    directory.put(member);
  }
  void put_many(int count) {
    for (int i = 0; i < count; ++i)
      put(std::format("web-{:04}", i), std::format("10.1.{}.{}", i / 256, i % 256));
  }
  std::string send(std::string_view packet) { return responder.respond(packet, client, {}); }
  std::string ask(const std::string& name, DnsType type = DnsType::a, std::size_t edns_size = 0) {
    return send(query_for(name + ".gossipod.internal", type, edns_size));
  }

  Directory directory;
  std::vector<std::string> warnings;
  Client client{ip("127.0.0.1"), ip("127.0.0.2")};
  Responder responder{directory,
                      {"gossipod.internal",
                       30,
                       "role",
                       "port",
                       {*Prefix::parse("127.0.0.0/8"), *Prefix::parse("10.0.0.0/8")}},
                      1,
                      [this](const std::string& message) { warnings.push_back(message); }};
};

}  // namespace gossipod::app::agent::dns
