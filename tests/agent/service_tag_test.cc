// The encoding of services in tags.
#include "app/services/service_tag.h"

#include <gtest/gtest.h>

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

TEST(ServiceTag, FieldsOfLaterVersionsAreSkipped) {
  EXPECT_EQ(decode_services("*:x;web:80:p:w5"), (ServiceList{{{"web", 80, passing}}, true}));
}

TEST(ServiceTag, AMalformedTagIsIgnoredWhole) {
  for (const char* entry : {"web", "web:80", "web:80:x", "web:80:pp", "web:65536:p", "web:-1:p",
                            ":80:p", "Web:80:p", "a.b:80:p", "-a:80:p", "ok:1:f", ";a:1:p"}) {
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
