// Sends the input to the DNS server, and also uses it as a member's name and tags. Every response
// must be well formed, fit its transport, and not trigger a response itself.
#include <gossipod/assert.h>
#include <gossipod/bytes.h>

#include "app/agent/dns/responder.h"
#include "app/agent/mdns/dns_message.h"
#include "serf/messages.h"

namespace {

using namespace gossipod;
using namespace gossipod::app;
using namespace gossipod::app::agent;

void add_member(Directory& directory, std::string_view name, const char* ip,
                std::string_view metadata) {
  MemberRecord member{};
  member.name = name;
  member.endpoint = *Endpoint::from_ip(ip, 7946);
  member.metadata = metadata;
  directory.put(member);
}

void check_form(std::string_view response) {
  DnsReader in{response};
  in.take(4);
  const std::uint32_t questions = in.number(2);
  std::uint32_t records = 0;
  for (int section = 0; section < 3; ++section) records += in.number(2);
  for (std::uint32_t i = 0; i < questions + records; ++i) {
    in.name();
    in.take(4);  // type, class
    if (i < questions) continue;
    in.take(4);  // TTL
    in.take(in.number(2));
  }
  GOSSIPOD_ASSERT(!in.failed && in.at == response.size());
}

void ask(dns::Responder& responder, std::string_view packet) {
  const Endpoint local = *Endpoint::from_ip("127.0.0.1", 53);
  for (const bool tcp : {false, true}) {
    const dns::Client client{local, local, tcp};
    const std::string response = responder.respond(packet, client, {});
    if (response.empty()) continue;
    check_form(response);
    GOSSIPOD_ASSERT(response.starts_with(packet.substr(0, 2)));
    GOSSIPOD_ASSERT(tcp || response.size() <=
                               std::max(512U, dns::decode_query(packet)->edns_size.value_or(0)));
    GOSSIPOD_ASSERT(responder.respond(response, client, {}).empty());
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  constexpr std::string_view tags =
      "\xff\x82\xa4role\xa3web\xa4port\xa2"
      "80";
  const std::string_view packet = as_text({data, size});
  Directory directory;
  add_member(directory, "a.b", "10.0.0.1", tags);
  add_member(directory, packet, "fd00::2", tags);
  add_member(directory, "c", "10.0.0.3", packet);
  if (const auto services = serf::encode_tags({{"gossipod_svc", std::string{packet}}}, 5))
    add_member(directory, "d", "10.0.0.4", *services);
  dns::Responder responder{directory, {"g", 0, "role", "port"}, 1, [](const std::string&) {}};
  ask(responder, packet);
  ask(responder, encode_dns({.questions = {{"c.node.g", DnsType::txt}}}));
  directory.erase("c");
  ask(responder, encode_dns({.questions = {{"web.service.g", DnsType::srv}}}));
  ask(responder, encode_dns({.questions = {{"db.service.g", DnsType::a}}}));
  directory.erase("d");
  ask(responder, packet);
  return 0;
}
