// TLS through the C++ API: errors, and the thread that reloads the files.
#include <gossipod/gossipod.h>
#include <gossipod/serf.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <memory>
#include <string>

#include "test_authority.h"
#include "world.h"

namespace gossipod::test {
namespace {

std::filesystem::path folder_of(const Config& config) {
  return std::filesystem::path{config.tls_cert_file}.parent_path();
}

TEST(Tls, StartingFailsWithTheOptionAndTheCause) {
  TestAuthority authority;
  const Config config = built(authority.secure(quick("anna"), "anna"));
  authority.issue("anna", -60);
  const auto expired = Gossipod::start(config);
  ASSERT_FALSE(expired);
  EXPECT_EQ(expired.error().code, Errc::invalid_config);
  EXPECT_EQ(to_string(expired.error()),
            "tls_cert_file: " + config.tls_cert_file + ": the certificate has expired");
}

TEST(Tls, AJoinFailsAtOnceWithTheCause) {
  TestAuthority ours;
  TestAuthority theirs;
  const Gossipod anna = started(built(theirs.secure(quick("anna"), "anna")));
  Gossipod bert = started(built(ours.secure(quick("bert").with_stream_timeout(patience), "bert")));
  const auto joined = bert.join(address(anna), 2 * patience);
  ASSERT_FALSE(joined);
  EXPECT_NE(joined.error().detail.find("unknown CA"), std::string::npos) << joined.error().detail;
  EXPECT_EQ(anna.members().size(), 1U);
}

TEST(Tls, NewFilesTakeEffectAndInvalidOnesDoNot) {
  TestAuthority authority;
  const Config config = built(authority.secure(quick("anna"), "anna"));
  Gossipod anna = started(config);
  EXPECT_LE(anna.stats().tls_expiry_seconds, 3600U);
  authority.issue("anna", 7200);
  ASSERT_TRUE(eventually([&] { return anna.stats().tls_expiry_seconds > 3600; }));

  const std::uint64_t failures = anna.stats()[Counter::tls_reloads_failed];
  std::filesystem::resize_file(config.tls_key_file, 100);
  ASSERT_TRUE(eventually([&] { return anna.stats()[Counter::tls_reloads_failed] > failures; }));
  Gossipod bert = started(built(authority.secure(quick("bert"), "bert")));
  EXPECT_TRUE(bert.join(address(anna), patience));
}

TEST(Tls, AChangeOfTheCaEndsTheConnectionsOfOtherMembers) {
  TestAuthority old_authority;
  TestAuthority new_authority;
  const Config config = built(old_authority.secure(quick("anna"), "anna"));
  const Gossipod anna = started(config);
  Gossipod bert = started(built(old_authority.secure(quick("bert"), "bert")));
  ASSERT_TRUE(bert.join(address(anna), patience));
  ASSERT_TRUE(ping_is_answered(bert, "anna"));
  new_authority.write(folder_of(config));
  EXPECT_TRUE(eventually([&] { return anna.members().size() + bert.members().size() == 2; }));
}

TEST(Tls, APeerThatFailsTheHandshakeIsDialedOnceASecond) {
  TestAuthority ours;
  TestAuthority theirs;
  const auto loop = std::make_shared<VirtualLoop>();
  Parts parts;
  parts.loop = loop;
  const Gossipod anna = started(
      built(theirs.secure(ConfigBuilder{}.with_name("anna").with_addr("10.0.0.1"), "anna")), parts);
  Gossipod bert = started(
      built(ours.secure(ConfigBuilder{}.with_name("bert").with_addr("10.0.0.2"), "bert")), parts);
  for (int i = 0; i < 500; ++i) {
    ASSERT_TRUE(bert.send_to(anna.local_endpoint(), "x"));
    loop->run_for(10ms);
  }
  EXPECT_GE(bert.stats()[Counter::tls_handshakes_failed], 4U);
  EXPECT_LE(bert.stats()[Counter::tls_handshakes_failed], 6U);
}

// The receiver dates packets by the fastest frame of their connection, so one must precede a pause.
TEST(Tls, APauseDuringAHandshakeDoesNotReviveAnExpiredQuery) {
  TestAuthority authority;
  const Config first =
      built(authority.secure(ConfigBuilder{}.with_name("anna").with_addr("10.0.0.1"), "anna"));
  const Config second =
      built(authority.secure(ConfigBuilder{}.with_name("bert").with_addr("10.0.0.2"), "bert"));
  int on_time = 0;
  for (Duration delay = 0ms; delay <= 300ms; delay += 10ms) {
    const auto loop = std::make_shared<VirtualLoop>(
        VirtualOptions{.conditions = {.latency_min = 20ms, .latency_max = 20ms}});
    Parts parts;
    parts.loop = loop;
    Serf anna = *Serf::start(first, {}, nullptr, parts);
    Serf bert = *Serf::start(second, {}, nullptr, parts);
    const auto take_queries = [&] {
      int count = 0;
      while (const auto event = anna.next_event()) {
        count += event->kind == serf::Event::Kind::query ? 1 : 0;
      }
      return count;
    };
    ASSERT_TRUE(bert.join("10.0.0.1", 10s));
    loop->run_for(5s);
    const Endpoint receiver = anna.node().local_endpoint();
    loop->reject_streams(bert.node().local_endpoint(), receiver);
    ASSERT_TRUE(bert.node().send_to(receiver, "ends the connection"));
    loop->run_for(50ms);
    loop->heal_all();
    ASSERT_TRUE(bert.query("load", "", {.timeout = 500ms}));
    loop->run_for(delay);
    on_time += take_queries();
    loop->stall(receiver, 900ms);
    for (int step = 0; step < 50; ++step) {
      loop->run_for(100ms);
      EXPECT_EQ(take_queries(), 0) << delay / 1ms << " ms";
    }
  }
  EXPECT_GT(on_time, 0);
}

TEST(Tls, WorksInVirtualTimeWithPacketLoss) {
  TestAuthority authority;
  const auto loop = std::make_shared<VirtualLoop>(
      VirtualOptions{.conditions = {.latency_max = 20ms, .loss_per_thousand = 50}});
  Parts parts;
  parts.loop = loop;
  const auto start = [&](const std::string& name, const char* ip) {
    return started(built(authority.secure(ConfigBuilder{}.with_name(name).with_addr(ip), name)),
                   parts);
  };
  const Gossipod anna = start("anna", "10.0.0.1");
  Gossipod bert = start("bert", "10.0.0.2");
  ASSERT_TRUE(bert.join("10.0.0.1", 10s));
  for (int i = 0; i < 100; ++i) {
    ASSERT_TRUE(bert.broadcast(std::to_string(i)));
    loop->run_for(500ms);
  }
  ASSERT_TRUE(bert.leave(10s));
  EXPECT_EQ(anna.stats()[Counter::user_messages_received], 100U);
  EXPECT_EQ(anna.stats()[Counter::tls_handshakes_failed], 0U);
}

}  // namespace
}  // namespace gossipod::test
