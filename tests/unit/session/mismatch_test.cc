// The log explains label and key mismatches without revealing secrets.
#include <gtest/gtest.h>

#include "envelope/envelope.h"
#include "session/key_face.h"
#include "unit/session/fake_machine.h"

namespace gossipod::session {
namespace {

Config with(std::string_view label, std::vector<Octets> keys = {}) {
  Config config = plain_config();
  config.label = label;
  config.keys = std::move(keys);
  return config;
}

// Returns what `to` logs for a ping from a node configured as `from`.
std::string packet(const Config& from, const Config& to, unsigned nonce = 0x40) {
  Bench sender{from};
  sender.entropy.draws = nonce;
  sender.script->packets.push_back({ping(1), peer});
  Octets frame(from.packet_bytes + limits::headroom + limits::tailroom);
  const auto sent = sender.session.poll_packet(at(0s), frame);
  Bench receiver{to};
  receiver.receive({sent->bytes.begin(), sent->bytes.end()});
  return receiver.facts.lines.empty() ? "" : receiver.facts.lines[0];
}

std::string drop_record(const std::string& reason, const std::string& detail) {
  return "warning packet_dropped reason=" + reason + " from=10.0.0.9:5555 detail=\"" + detail +
         "\"";
}

TEST(Mismatch, ExplainsDroppedPackets) {
  EXPECT_EQ(packet(with("staging"), with("prod")),
            drop_record("label", "their label is staging, ours is prod"));
  EXPECT_EQ(packet(with("staging"), with("")),
            drop_record("label", "their label is staging, we have none"));
  EXPECT_EQ(packet(with(""), with("prod")),
            drop_record("label", "they have no label, ours is prod"));
  EXPECT_EQ(packet(with("", {key_a}), with("")),
            drop_record("malformed", "they encrypt, we have no key"));
  EXPECT_EQ(packet(with("x", {key_a}), with("x", {key_b})),
            drop_record("unauthentic", "our key does not decrypt it"));
  EXPECT_EQ(packet(with("", {key_a}), with("", {key_b, octets_of("fedcba9876543210")})),
            drop_record("unauthentic", "none of our 2 keys decrypts it"));
  EXPECT_EQ(packet(with(""), with("", {key_a})),
            drop_record("unauthentic", "they do not encrypt, we do"));
  Config old = with("", {key_a});
  old.protocol_version = 1;
  Config strict = with("", {key_a});
  strict.refuse_encryption_v0 = true;
  EXPECT_EQ(packet(old, strict),
            drop_record("unauthentic", "they use encryption version 0, which we refuse"));
  Config open = with("", {key_a});
  open.verify_incoming = false;
  EXPECT_EQ(packet(with("", {key_b}), open),
            drop_record("malformed", "our key does not decrypt it"));
  EXPECT_EQ(packet(with("x", {key_a}), with("x", {key_a})), "");
}

TEST(Mismatch, RecognizesEncryptionWithEveryFirstNonceByte) {
  for (unsigned nonce = 0; nonce < 256; ++nonce) {
    ASSERT_EQ(packet(with("", {key_a}), with("", {key_b}), nonce),
              drop_record("unauthentic", "our key does not decrypt it"))
        << nonce;
  }
}

TEST(Mismatch, RecognizesEncryptionIfTheNonceStartsLikeAField) {
  Octets sealed{1, 0x83, 0xa5, 'S', 0x07};
  sealed.resize(64, 0x5c);
  Bench b{with("", {key_a})};
  b.receive(sealed);
  EXPECT_EQ(b.facts.lines, Lines{drop_record("unauthentic", "our key does not decrypt it")});
}

// At some lengths, the attempt to decrypt the ping overwrites all but its start.
TEST(Mismatch, RecognizesAPlainPingOfEveryLength) {
  for (std::size_t length = 1; length <= 64; ++length) {
    const std::string name(length, 'n');
    wire::Ping message;
    message.node = message.source_node = name;
    const Octets from_memberlist = encoded(message);
    message.digest = as_bytes("8 bytes!");  // becomes the first field
    for (const Octets& plain : {from_memberlist, encoded(message)}) {
      Bench b{with("", {key_a})};
      b.receive(plain);
      ASSERT_EQ(b.facts.lines, Lines{drop_record("unauthentic", "they do not encrypt, we do")})
          << length;
    }
  }
}

// An untrusted label can neither forge log text nor fill the disk.
TEST(Mismatch, EscapesAndTruncatesAnUntrustedLabel) {
  EXPECT_EQ(packet(with("a, ours is b\n"), with("prod")),
            drop_record("label", R"(their label is \"a, ours is b\\n\", ours is prod)"));
  EXPECT_EQ(packet(with(std::string(255, 'x')), with("prod")),
            drop_record("label", "their label is " + std::string(64, 'x') + "..., ours is prod"));
  Bench damaged{with("prod")};
  damaged.receive({0xf4, 9, 'x'});
  EXPECT_EQ(damaged.facts.lines, Lines{drop_record("label", "their label is malformed")});
}

TEST(Mismatch, DoesNotExplainOtherDrops) {
  Bench b{with("")};
  b.receive({0, 0xc1, 2, 3});  // malformed, and too short to be encrypted
  EXPECT_EQ(b.facts.lines, Lines{"warning packet_dropped reason=malformed from=10.0.0.9:5555"});
}

// If the peer closes without responding, the error describes the local configuration.
TEST(Mismatch, ExplainsFailedRequests) {
  Lines log;
  const auto error_text = [&log](const Config& config, const Octets& answer) {
    Bench b{config};
    b.script->open(1, peer);
    b.poll();
    b.session.on_stream_opened(at(0s), StreamId{1});
    if (!answer.empty()) b.session.on_stream_bytes(at(0s), StreamId{1}, answer);
    if (answer.empty()) b.session.on_stream_peer_finished(at(0s), StreamId{1});
    log = b.facts.lines;
    return b.script->why;
  };
  EXPECT_EQ(error_text(with("prod"), {}),
            "closed without an answer, so this may not be a gossip port; our label is prod, theirs "
            "may differ");
  EXPECT_EQ(log, Lines{"warning stream_dropped reason=failed from=10.0.0.9:5555 "
                       "detail=\"closed without an answer, so this may not be a gossip port; our "
                       "label is prod, theirs may differ\""});
  EXPECT_EQ(error_text(with(""), {}),
            "closed without an answer, so this may not be a gossip port; we have no label, they "
            "may have one");
  EXPECT_EQ(error_text(with(""), {0x0a}), "encryption mismatch: they encrypt, we have no key");
  EXPECT_EQ(error_text(with("", {key_a}), ping(1)),
            "encryption mismatch: they do not encrypt, we do");
}

}  // namespace
}  // namespace gossipod::session
