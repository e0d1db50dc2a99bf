// The members that each name resolves to, parsed with c-ares.
#define CARES_NO_DEPRECATED  // version 1.18 has no other parsers
#include <ares.h>
#include <gossipod/bytes.h>

#include <algorithm>
#include <format>
#include <random>

#include "fixture.h"

namespace gossipod::app::agent::dns {
namespace {

using namespace std::string_literals;
using DnsZone = DnsFixture;
using Texts = std::multiset<std::string>;

template <class Parse, class... Out>
void parse_with(Parse parse, const std::string& response, Out... out) {
  const int status = parse(as_bytes(response).data(), static_cast<int>(response.size()), out...);
  EXPECT_TRUE(status == ARES_SUCCESS || status == ARES_ENODATA) << ares_strerror(status);
}

Texts addresses(const std::string& response) {
  std::array<ares_addrttl, 32> records{};
  int count = records.size();
  parse_with(ares_parse_a_reply, response, nullptr, records.data(), &count);
  Texts found;
  for (const ares_addrttl& record : std::span{records}.first(static_cast<std::size_t>(count))) {
    const Bytes bytes{reinterpret_cast<const std::uint8_t*>(&record.ipaddr), 4};
    found.insert(ip_to_string(*Endpoint::from_address(bytes, 0)));
  }
  return found;
}

Texts services(const std::string& response) {
  ares_srv_reply* first = nullptr;
  parse_with(ares_parse_srv_reply, response, &first);
  Texts found;
  for (const auto* each = first; each; each = each->next)
    found.insert(std::format("{}:{}", each->host, each->port));
  ares_free_data(first);
  return found;
}

// '|' separates the strings of one record.
Texts texts(const std::string& response) {
  ares_txt_ext* first = nullptr;
  parse_with(ares_parse_txt_reply_ext, response, &first);
  std::vector<std::string> found;
  for (const auto* each = first; each; each = each->next) {
    std::string& text = each->record_start ? found.emplace_back() : found.back().append("|");
    text += as_text({each->txt, each->length});
  }
  ares_free_data(first);
  return {found.begin(), found.end()};
}

TEST_F(DnsZone, AnIncompleteViewGivesNoNegativeAnswerThatOtherMembersCouldChange) {
  put("a", "10.0.0.1", {{"role", "web"}});
  put("b", "10.0.0.2", {{"role", "v2.db"}});
  directory.set_view({.incomplete = true});
  EXPECT_EQ(summary(ask("web.service")), "NOERROR 1/0/0");
  for (const char* name : {"api.service", "_api._tcp", "c.node", "api.role.tag", "db.service"})
    EXPECT_EQ(summary(ask(name)), "SERVFAIL 0/0/0") << name;
  EXPECT_EQ(summary(ask("api.service", DnsType::any)), "SERVFAIL 0/0/0");
  EXPECT_EQ(summary(ask("web.service", DnsType::srv)), "SERVFAIL 0/0/0");  // `a` has no port
  for (const char* name : {"web.service", "a.node", "service", "role.tag"})
    EXPECT_EQ(summary(ask(name, DnsType::aaaa)), "NOERROR 0/1/0") << name;
  EXPECT_EQ(summary(ask("web.service", DnsType::txt)), "NOERROR 0/1/0");
}

TEST_F(DnsZone, AnswersFollowEveryChange) {
  std::mt19937 random{7};
  for (int step = 0; step < 2000; ++step) {
    const auto number = random() % 6;
    const std::string name = std::format("{}{}", random() % 2 ? 'm' : 'M', number);
    const char* role = random() % 3 ? "web" : "db";
    put(name, std::format("10.0.0.{}", random() % 20), {{"role", role}});
    MemberRecord changed = *directory.find(name);
    changed.state = static_cast<MemberState>(random() % 4);
    changed.leaving = random() % 8 == 0;
    directory.put(changed);
    if (random() % 8 == 0) directory.erase(name);
    if (random() % 2 == 0) continue;

    std::set<std::string> expected;
    for (const auto& [_, member] : directory.members()) {
      if (member.is_served() && member.tags()["role"] == "web")
        expected.insert(ip_to_string(member.endpoint));
    }
    ASSERT_EQ(addresses(ask("web.service")), Texts(expected.begin(), expected.end())) << step;
  }
}

TEST_F(DnsZone, EveryMemberGetsIntoTruncatedAnswersAndComesFirst) {
  put_many(40);
  const std::size_t first_address = query_for("web.service.gossipod.internal", {}).size() + 12;
  std::map<std::string, int> firsts;
  for (int i = 0; i < 4000; ++i) ++firsts[ask("web.service").substr(first_address, 4)];
  EXPECT_EQ(firsts.size(), 40U);
  for (const auto& [_, count] : firsts) EXPECT_NEAR(count, 100, 50);
}

TEST_F(DnsZone, OnlyAValidPortMakesAServiceRecord) {
  for (const std::string port : {"0", "65535", "65536", "-1", "80x", ""})
    put("m" + port, "10.0.0.1", {{"role", "web"}, {"port", port}});
  EXPECT_EQ(services(ask("web.service", DnsType::srv)),
            Texts{"m65535.node.gossipod.internal:65535"});
}

TEST_F(DnsZone, NamesAboveAMemberExistWhileItDoes) {
  put("a.rack.dc", "10.0.0.1", {{"app.version", "1.2"}});
  EXPECT_EQ(addresses(ask("1.2.app.version.tag")), Texts{"10.0.0.1"});
  EXPECT_EQ(summary(ask("ack.dc.node")), "NXDOMAIN 0/1/0");
  const std::array above{"dc.node", "rack.dc.node", "2.app.version.tag"};
  for (const char* name : above) EXPECT_EQ(summary(ask(name)), "NOERROR 0/1/0") << name;
  directory.erase("a.rack.dc");
  for (const char* name : above) EXPECT_EQ(summary(ask(name)), "NXDOMAIN 0/1/0") << name;
}

TEST_F(DnsZone, OddNamesAreServedByAddressAndLoggedOnce) {
  const std::string label = std::string(62, 'x') + '.';
  const std::array names{"\""s,
                         "\\"s,
                         "a\nb"s,
                         "a\0b"s,
                         "<script>"s,
                         std::string{'\xe2', '\x80', '\xae'},
                         "\xff"s,
                         "a..b"s,
                         ".a"s,
                         "a."s,
                         std::string(64, 'x'),
                         std::string(255, 'x'),
                         label + label + label + std::string(42, 'x')};
  for (const std::string& name : names) {
    warnings.clear();
    for (const std::string port : {"80", "81"}) {
      put(name, "10.0.0.7", {{"role", "web"}, {"port", port}});
      EXPECT_EQ(services(ask("web.service", DnsType::srv)),
                Texts{"0a000007.addr.gossipod.internal:" + port});
    }
    ASSERT_EQ(warnings.size(), 1U);
    EXPECT_TRUE(std::ranges::all_of(warnings[0], [](char c) { return c >= ' ' && c <= '~'; }));
    directory.erase(name);
  }
  const std::string longest = names.back().substr(1);
  put(longest, "10.0.0.7");
  EXPECT_EQ(addresses(ask(longest + ".node")), Texts{"10.0.0.7"});
}

TEST_F(DnsZone, NamesThatDifferInCaseDoNotShareATarget) {
  put("A", "10.0.0.1");
  put("a", "10.0.0.2");
  EXPECT_EQ(services(ask("web.service", DnsType::srv)),
            (Texts{"a.node.gossipod.internal:80", "0a000002.addr.gossipod.internal:80"}));
  EXPECT_EQ(addresses(ask("a.node")), Texts{"10.0.0.1"});
  directory.erase("A");
  EXPECT_EQ(addresses(ask("a.node")), Texts{"10.0.0.2"});
}

TEST_F(DnsZone, TagsKeepTheirBytes) {
  const std::string odd = "\"\\\n\0<script>\xff\xe2"s + "\x80\xae";
  put("m", "10.0.0.1", {{"a=`", "b=`"}, {odd, odd}, {"empty", ""}});
  EXPECT_EQ(texts(ask("m.node", DnsType::txt)), (Texts{"a`=``=b=``", odd + '=' + odd, "empty="}));
}

TEST_F(DnsZone, TheLongestTagIsOneRecord) {
  put("m", "10.0.0.1", {{"k", std::string(505, 'v')}});
  ASSERT_EQ(directory.find("m")->metadata.size(), 512U);
  EXPECT_EQ(summary(ask("m.node", DnsType::txt)), "NOERROR tc 0/0/0");
  EXPECT_EQ(texts(ask("m.node", DnsType::txt, 1232)),
            Texts{"k=" + std::string(253, 'v') + '|' + std::string(252, 'v')});
}

}  // namespace

}  // namespace gossipod::app::agent::dns
