#include "base/tls_names.h"

#include <gossipod/config.h>
#include <gtest/gtest.h>

namespace gossipod {
namespace {

TEST(TlsNames, TlsNeedsAName) {
  ConfigBuilder builder;
  builder.with_name("a").with_tls_ca_file("a").with_tls_cert_file("b").with_tls_key_file("c");
  for (const auto& config : {ConfigBuilder{builder}.with_accept_transports("tls").build(),
                             builder.with_packet_transport(PacketTransport::tls).build()}) {
    ASSERT_FALSE(config);
    EXPECT_EQ(config.error().field, "tls_server_name");
  }
  EXPECT_TRUE(builder.with_tls_server_name("*").build());
}

TEST(TlsNames, AStarHasThreePlaces) {
  for (const char* list : {"*", " * ", "*.a.example", "spiffe://corp/*", "a, ::1,urn:b"})
    EXPECT_TRUE(check_tls_names(list)) << list;
  for (const char* list : {"", " ,", "a,*", "*.", "db-*.example", "a.*.example", "*.*.example",
                           "10.0.0.*", "spiffe://*", "spiffe://corp*", "spiffe://*/db", "a,.b"})
    EXPECT_FALSE(check_tls_names(list)) << list;
}

TEST(TlsNames, ADnsPatternStandsForOneLabel) {
  for (const char* name : {"a.gossip.example", "A.GOSSIP.example", "*.gossip.example"})
    EXPECT_TRUE(matches_tls_name("*.gossip.example", name)) << name;
  for (const char* name : {"", "gossip.example", ".gossip.example", "a.b.gossip.example",
                           "agossip.example", "a.gossip.example.org", "*.example"})
    EXPECT_FALSE(matches_tls_name("*.gossip.example", name)) << name;
}

TEST(TlsNames, AUriPatternStandsForTheRestOfThePath) {
  for (const char* name : {"spiffe://corp/db/1", "spiffe://corp/db/east/1"})
    EXPECT_TRUE(matches_tls_name("spiffe://corp/db/*", name)) << name;
  for (const char* name : {"spiffe://corp/db", "spiffe://corp/db/", "spiffe://corp/dbx/1",
                           "spiffe://corp/DB/1", "spiffe://corp/db/../printer"})
    EXPECT_FALSE(matches_tls_name("spiffe://corp/db/*", name)) << name;
}

}  // namespace
}  // namespace gossipod
