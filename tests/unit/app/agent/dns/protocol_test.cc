// The encoding and size of responses, and packets that get no response.
#include <format>

#include "fixture.h"

namespace gossipod::app::agent::dns {
namespace {

using namespace std::string_literals;
using DnsProtocol = DnsFixture;

TEST_F(DnsProtocol, AnAddressRepeatsTheQuestionsSpelling) {
  put("web", "10.0.0.7");
  const auto question = "\3WeB\4nodE\10GOSSIPOD\10internal\0\0\1\0\1"s;
  EXPECT_EQ(send("id\1\0\0\1\0\0\0\0\0\0"s + question),
            "id\x85\0\0\1\0\1\0\0\0\0"s + question + "\xc0\x0c\0\1\0\1\0\0\0\x1e\0\4\x0a\0\0\7"s);
}

TEST_F(DnsProtocol, AServiceHasAnUncompressedTargetAndGlue) {
  put("w", "10.0.0.7");
  EXPECT_EQ(ask("_web._tcp", DnsType::srv, 4096),
            "\x12\x34\x84\0\0\1\0\1\0\0\0\2"
            "\4_web\4_tcp\10gossipod\10internal\0\0\x21\0\1"
            "\xc0\x0c\0\x21\0\1\0\0\0\x1e\0\x20\0\0\0\1\0\x50\1w\4node\10gossipod\10internal\0"
            "\xc0\x3f\0\1\0\1\0\0\0\x1e\0\4\x0a\0\0\7"
            "\0\0\x29\x04\xd0\0\0\0\0\0\0"s);
}

TEST_F(DnsProtocol, ANegativeAnswerLastsFiveSecondsAtMost) {
  EXPECT_EQ(ask("x"),
            "\x12\x34\x84\3\0\1\0\0\0\1\0\0"
            "\1x\10gossipod\10internal\0\0\1\0\1"
            "\xc0\x0e\0\6\0\1\0\0\0\5\0\x26\2ns\xc0\x0e\12hostmaster\xc0\x0e"
            "\0\0\0\1\0\0\x0e\x10\0\0\x02\x58\0\1\x51\x80\0\0\0\5"s);
}

TEST_F(DnsProtocol, ResponsesAndPartialHeadersAreIgnored) {
  EXPECT_EQ(send(ask("node")), "");
  const std::string whole = query_for("gossipod.internal", DnsType::a, 512);
  for (std::size_t size = 0; size < whole.size(); ++size)
    EXPECT_EQ(summary(send(whole.substr(0, size))).substr(0, 7), size < 12 ? "nothing" : "FORMERR");
}

TEST_F(DnsProtocol, MalformedQueries) {
  const auto header = [](std::size_t questions, std::size_t answers, std::size_t additionals) {
    return dns_numbers({1, 0, questions, answers, 0, additionals});
  };
  const auto root = "\0\0\1\0\1"s, opt = "\0\0\x29\2\0\0\0\0\0\0\0"s;
  const std::string label = '\77' + std::string(63, 'x');
  const std::map<std::string, std::string> packets{
      {"no question", header(0, 0, 0)},
      {"two questions", header(2, 0, 0) + root + root},
      {"pointer", header(1, 0, 0) + "\xc0\2\0\1\0\1"s},
      {"long label", header(1, 0, 0) + '\100' + std::string(64, 'x') + root},
      {"long name", header(1, 0, 0) + label + label + label + '\76' + std::string(62, 'x') + root},
      {"two OPT", header(1, 0, 2) + root + opt + opt},
      {"OPT as answer", header(1, 1, 0) + root + opt},
      {"OPT with name", header(1, 0, 1) + root + "\1x" + opt},
      {"pointer loop", header(1, 0, 1) + root + "\xc0\x11"},
  };
  for (const auto& [what, packet] : packets)
    EXPECT_EQ(summary(send(packet)).substr(0, 7), "FORMERR") << what;
}

TEST_F(DnsProtocol, TheDomainMatchesOnlyWholeLabels) {
  EXPECT_EQ(summary(send(query_for("xgossipod.internal", DnsType::a))), "REFUSED 0/0/0");
  EXPECT_EQ(summary(send("id\0\0\0\1\0\0\0\0\0\0\21gossipod.internal\0\0\1\0\1"s)),
            "REFUSED 0/0/0");
}

TEST_F(DnsProtocol, SizeFollowsTransportAndClient) {
  put_many(5000);
  EXPECT_EQ(summary(ask("web.service")), "NOERROR tc 29/0/0");
  EXPECT_EQ(summary(ask("web.service", DnsType::a, 1)), "NOERROR tc 28/0/1");
  EXPECT_EQ(summary(ask("web.service", DnsType::a, 65535)), "NOERROR tc 508/0/1");
  client.remote = ip("10.0.0.1");
  EXPECT_EQ(summary(ask("web.service", DnsType::a, 65535)), "NOERROR tc 73/0/1");
  EXPECT_EQ(responder.counters().cut, 0U);
  client.tcp = true;
  EXPECT_EQ(summary(ask("web.service")), "NOERROR 4093/0/0");
  EXPECT_EQ(summary(ask("web.service", DnsType::srv)), "NOERROR 1284/0/0");
  EXPECT_EQ(responder.counters().cut, 2U);
}

TEST_F(DnsProtocol, GlueIsDroppedFirst) {
  put_many(8);
  EXPECT_EQ(summary(ask("web.service", DnsType::srv)), "NOERROR 8/0/3");
  put_many(10);
  EXPECT_EQ(summary(ask("web.service", DnsType::srv)), "NOERROR tc 9/0/0");
}

TEST_F(DnsProtocol, GlueNamesTargetsBeyondTheReachOfPointers) {
  put_many(500);
  client.tcp = true;
  const auto records = decode_dns(ask("web.service", DnsType::srv)).value().records;
  ASSERT_EQ(records.size(), 1000U);
  for (std::size_t i = 0; i < 500; ++i) EXPECT_EQ(records[i].data, records[500 + i].name);
}

TEST_F(DnsProtocol, RefusalsAreRateLimitedTooButNotByTcp) {
  client.remote = ip("192.0.2.1");
  for (int i = 0; i < 100; ++i) ASSERT_EQ(summary(ask("ns")), "REFUSED 0/0/0");
  EXPECT_EQ(summary(ask("ns")), "REFUSED tc 0/0/0");
  EXPECT_EQ(summary(ask("ns")), "nothing");
  client.tcp = true;
  EXPECT_EQ(summary(ask("ns")), "REFUSED 0/0/0");
  EXPECT_EQ(responder.counters().rate_limited, 2U);
}

TEST_F(DnsProtocol, QueriesAreCountedByTypeAndCode) {
  ask("ns");
  ask("ns");
  ask("x", DnsType::hinfo);
  send(std::string(12, '\0'));
  directory.set_view({.isolated = true});
  ask("x", DnsType::srv);
  std::string counted;
  responder.counters().for_each([&](auto type, auto rcode, std::uint64_t count) {
    if (count > 0) counted += std::format("{} {} {}; ", type, rcode, count);
  });
  EXPECT_EQ(counted, "A NOERROR 2; SRV SERVFAIL 1; other NXDOMAIN 1; other FORMERR 1; ");
}

}  // namespace

}  // namespace gossipod::app::agent::dns
