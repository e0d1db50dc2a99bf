// The encoding of services in tags.
#include "app/services/service_tag.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "app/services/service_change.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

using enum ServiceHealth;

TEST(ServiceTag, GoldenText) {
  const ServiceList list{{{"web", 8080, passing},
                          {"web", 65535, failing},
                          {"cron_1", 0, starting},
                          {"db", 1, maintenance}},
                         true};
  const std::string text = "*;web:8080:p;web:65535:f;cron_1:0:s;db:1:m";
  EXPECT_EQ(encode_services(list), text);
  EXPECT_EQ(decode_services(text), list);
}

TEST(ServiceTag, GoldenTextWithTagsAndAddresses) {
  const ServiceList list{{{"web", 80, passing, "", {"v1.2", "rule=Host(`é`)", "%+:;,\n"}},
                          {"db", 5432, passing, "db.example", {"a/b~@"}},
                          {"db", 5432, failing, "fd00::9"},
                          {"web", 80, maintenance, "10.0.0.9"}}};
  const std::string text =
      "web:80:p:+v1.2+rule=Host(`é`)+%25%2b%3a%3b%2c%0a:@10.0.0.9/80/m;"
      "db:0:s:-:@db.example/5432/p+a/b~@:@fd00~~9/5432/f";
  EXPECT_EQ(encode_services(list), text);
  EXPECT_EQ(decode_services(text), list);
}

TEST(ServiceTag, GoldenTextWithARole) {
  const ServiceList list{{{"web", 80, passing}, {"db", 1, failing}}, false, "db"};
  const std::string text = "web:80:p;db:1:f:r";
  EXPECT_EQ(encode_services(list), text);
  EXPECT_EQ(decode_services(text), list);
  const serf::Tags tags{{std::string{services_tag}, text}, {"role", "db"}, {"p", "2"}};
  EXPECT_EQ(services_of(tags).services, list.services);
  EXPECT_EQ(services_of(tags, {.port = "p"}).services.back().port, 2);
}

std::vector<Service> random_services(unsigned seed) {
  std::mt19937 random{seed};
  std::vector<Service> services;
  for (const char* name : {"db", "web"}) {
    for (const int port : {0, 80}) {
      for (const char* address : {"", "10.0.0.9", "::1", "_a.b-.example"}) {
        if (random() % 3 != 0) continue;
        services.push_back({name, static_cast<std::uint16_t>(port),
                            static_cast<ServiceHealth>(random() % 4), address});
        while (random() % 2 == 0) services.back().tags.emplace_back(1, static_cast<char>(random()));
      }
    }
  }
  std::ranges::shuffle(services, random);
  return services;
}

TEST(ServiceTag, EveryListRoundTripsAtALengthThatIgnoresHealth) {
  for (unsigned seed = 0; seed < 500; ++seed) {
    ServiceList list{random_services(seed)};
    const std::string text = encode_services(list);
    ASSERT_TRUE(std::ranges::is_permutation(decode_services(text).value_or(ServiceList{}).services,
                                            list.services))
        << text;
    for (Service& service : list.services) service.health = passing;
    ASSERT_EQ(encode_services(list).size(), text.size());
  }
}

TEST(ServiceChange, ChangesThatCancelOutAreEmpty) {
  ServiceChange change{
      .before = passing, .after = passing, .tags_before = {"a"}, .tags_after = {"b"}};
  EXPECT_FALSE(change.is_empty());
  change.merge({.before = passing, .tags_before = {"b"}});
  EXPECT_EQ(change.tags(), std::vector<std::string>{"a"});
  change.merge({.after = passing, .tags_after = {"a"}});
  EXPECT_TRUE(change.is_empty());
  EXPECT_NE(change.key(), ServiceChange{.service_address = "db.example"}.key());
}

TEST(ServiceTag, FieldsOfLaterVersionsAreSkipped) {
  EXPECT_EQ(decode_services("*:x;web:80:p:w5"), (ServiceList{{{"web", 80, passing}}, true}));
}

TEST(ServiceTag, AMalformedTagIsIgnoredWhole) {
  for (const char* entry :
       {"web",           "web:80",         "web:80:x",        "web:80:pp",
        "web:65536:p",   "web:-1:p",       ":80:p",           "Web:80:p",
        "a.b:80:p",      "-a:80:p",        "ok:1:f",          ";a:1:p",
        "a:1:p:+",       "a:1:p:+x++y",    "a:1:p:+%",        "a:1:p:+%4",
        "a:1:p:+%zz",    "a:1:p:@",        "a:1:p:@/1/p",     "a:1:p:@h/1",
        "a:1:p:@h/1/px", "a:1:p:@H/1/p",   "a:1:p:@h./1/p",   "a:1:p:@a..b/1/p",
        "a:1:p:@-h/1/p", "a:1:p:@a b/1/p", "a:1:p:@0~~1/1/p", "a:1:p:@h/1/p:@h/1/f"}) {
    const auto member = services_of({{std::string{services_tag}, std::string{"ok:1:p;"} + entry}});
    EXPECT_TRUE(member.malformed) << entry;
    EXPECT_TRUE(member.services.empty()) << entry;
  }
}

TEST(ServiceTag, TheRoleIsAServiceUnlessOneHasItsName) {
  serf::Tags tags{{"role", "Web"}, {"port", "80"}};
  EXPECT_EQ(services_of(tags).services, (std::vector<Service>{{"web", 80, passing}}));
  tags["health"] = "failing";
  EXPECT_EQ(services_of(tags).services, (std::vector<Service>{{"web", 80, failing}}));
  tags[std::string{services_tag}] = "*;web:81:p";
  EXPECT_EQ(services_of(tags).services, (std::vector<Service>{{"web", 81, maintenance}}));
}

}  // namespace
}  // namespace gossipod::app
