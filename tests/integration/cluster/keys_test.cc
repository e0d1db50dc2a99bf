// Keys that do not match the running cluster, the peer or the OpenSSL setup. A wrong key does not
// isolate a node, and both sides report the mismatch.
#include <openssl/evp.h>

#include <array>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "integration/cluster/world.h"

namespace gossipod::test {
namespace {

const std::vector<std::uint8_t> key(32, 7);
const std::vector<std::uint8_t> other_key(16, 8);

// Collects log records.
class Log final : public Observer {
 public:
  void on_log_record(const Fact& fact) noexcept override {
    const std::scoped_lock lock{mutex_};
    said_ += to_string(fact) + "\n";
  }
  [[nodiscard]] bool has(std::string_view text) const {
    const std::scoped_lock lock{mutex_};
    return said_.contains(text);
  }
  [[nodiscard]] std::string said() const {
    const std::scoped_lock lock{mutex_};
    return said_;
  }

 private:
  mutable std::mutex mutex_;
  std::string said_;
};

TEST(KeysAtRunTime, FirstKeyIsRejectedInAnUnencryptedCluster) {
  Gossipod a = started(built(quick("a")));
  Gossipod b = started(built(quick("b")));
  ASSERT_TRUE(b.join({address(a)}, patience));
  const auto added = a.add_key(key);
  ASSERT_FALSE(added);
  EXPECT_EQ(added.error().code, Errc::invalid_config);
  EXPECT_NE(added.error().detail.find("Encrypting a running cluster"), std::string::npos);
  EXPECT_TRUE(a.keys().empty());
  EXPECT_TRUE(test::ping_is_answered(a, "b"));
  EXPECT_TRUE(test::ping_is_answered(b, "a"));
}

TEST(KeysAtRunTime, FirstKeyIsAcceptedByASingleNode) {
  const Gossipod a = started(built(quick("a").with_key(Bytes{key})));
  Gossipod b = started(built(quick("b")));
  ASSERT_TRUE(b.add_key(key));
  EXPECT_TRUE(b.join({address(a)}, patience));
}

// The first step of enabling encryption: all members have the key, and none uses it yet.
TEST(KeysAtRunTime, FirstKeyIsAcceptedIfEncryptionIsNotEnforced) {
  const auto open = [](std::string_view name) {
    return built(quick(name).with_verify_incoming(false).with_verify_outgoing(false));
  };
  Gossipod a = started(open("a"));
  Gossipod b = started(open("b"));
  ASSERT_TRUE(b.join({address(a)}, patience));
  ASSERT_TRUE(a.add_key(key));
  EXPECT_TRUE(test::ping_is_answered(a, "b"));
  EXPECT_TRUE(test::ping_is_answered(b, "a"));
  Gossipod sealing = started(built(quick("c").with_key(Bytes{key}).with_verify_incoming(false)));
  EXPECT_TRUE(sealing.join({address(a)}, patience));
}

// A FIPS module or an empty OpenSSL configuration may not provide AES-GCM.
TEST(KeysAtRunTime, WithoutAesGcmIsAnError) {
  Gossipod a = started(built(quick("a")));
  const Host host = hosted();
  ASSERT_EQ(EVP_set_default_properties(nullptr, "provider=none"), 1);
  const auto alone = Gossipod::start(built(quick("b").with_key(Bytes{key})));
  const auto added = a.add_key(key);
  ASSERT_EQ(EVP_set_default_properties(nullptr, ""), 1);
  for (const Error& error : {alone.error(), added.error()}) {
    EXPECT_EQ(error.code, Errc::unsupported);
    EXPECT_EQ(error.field, "key");
    EXPECT_NE(error.detail.find("OpenSSL"), std::string::npos) << error.detail;
  }
  EXPECT_TRUE(a.add_key(key));
}

struct Mismatch {
  const char* what;
  ConfigBuilder seed;
  ConfigBuilder joiner;
  const char* seed_log;
  const char* joiner_error;
};

TEST(Mismatches, AreExplainedOnBothSides) {
  const auto joiner = [] { return quick("joiner").with_stream_timeout(5s); };
  const std::array cases{
      Mismatch{"labels", quick("seed").with_label("prod"), joiner().with_label("staging"),
               "their label is staging, ours is prod", "our label is staging"},
      Mismatch{"no label there", quick("seed").with_label(""), joiner().with_label("staging"),
               "their label is staging, we have none", "our label is staging"},
      Mismatch{"no label here", quick("seed").with_label("prod"), joiner().with_label(""),
               "they have no label, ours is prod", "we have no label"},
      Mismatch{"no key here", quick("seed").with_key(Bytes{key}), joiner(),
               "they do not encrypt, we do", "they encrypt, we have no key"},
      Mismatch{"no key there", quick("seed"), joiner().with_key(Bytes{key}),
               "they encrypt, we have no key", "they do not encrypt, we do"},
      Mismatch{"keys", quick("seed").with_key(Bytes{key}), joiner().with_key(Bytes{other_key}),
               "our key does not decrypt it", "our key does not decrypt it"},
  };
  for (const Mismatch& one : cases) {
    const auto log = std::make_shared<Log>();
    Parts parts;
    parts.observer = log;
    const Gossipod seed = started(built(one.seed), parts);
    Gossipod node = started(built(one.joiner));
    // A closed connection may mean a busy seed, so the join retries until the timeout.
    const auto joined = node.join({address(seed)}, 3s);
    ASSERT_FALSE(joined) << one.what;
    const std::string message = to_string(joined.error());
    EXPECT_NE(message.find(one.joiner_error), std::string::npos) << one.what << ": " << message;
    EXPECT_TRUE(eventually([&] { return log->has(one.seed_log); }, 5s))
        << one.what << ": " << log->said();
  }
}

}  // namespace
}  // namespace gossipod::test
