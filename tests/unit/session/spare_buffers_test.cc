// Consecutive large user messages are received into reused buffers, which an idle node frees.
#include "base/spare_buffers.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <variant>

#include "envelope/envelope.h"
#include "session/key_face.h"
#include "session/stream_input.h"
#include "unit/session/fake_machine.h"

namespace gossipod::session {
namespace {

class SpareBuffersTest : public testing::Test {
 protected:
  // Receives a user message in pieces, and checks its contents.
  void receive(const std::string& payload, Budget& budget) {
    const Octets message = user(payload);
    StreamInput input{true, envelope, budget, &spare};
    auto status = StreamInput::Status::more;
    for (Bytes rest = message; !rest.empty() && status == StreamInput::Status::more;) {
      const std::size_t size = std::min<std::size_t>(rest.size(), 10'000);
      status = input.feed(rest.first(size), false);
      rest = rest.subspan(size);
    }
    ASSERT_EQ(status, StreamInput::Status::message);
    EXPECT_TRUE(as_text(std::get<wire::User>(input.message()).payload) == payload);
    charged = budget.used();
    input.recycle(at(0s));
    EXPECT_EQ(budget.used(), 0u);
  }

  Config config = plain_config();
  envelope::Envelope envelope{envelope::settings_from(config, false), keyring_from(config)};
  Budget ample{limits::streams_buffered_max};
  SpareBuffers spare;
  std::size_t charged = 0;
};

TEST_F(SpareBuffersTest, IsReusedAndChargedInFull) {
  receive(std::string(1 << 20, 'a'), ample);
  const std::size_t capacity = spare.next_capacity();
  EXPECT_GT(capacity, 1u << 20);
  receive(std::string(100'000, 'b'), ample);
  EXPECT_EQ(charged, capacity);
  receive(std::string(3 << 20, 'c'), ample);
  EXPECT_GT(spare.next_capacity(), 3u << 20);
}

TEST_F(SpareBuffersTest, IsLeftAloneByASmallMessageOrASmallBudget) {
  receive(std::string(1 << 20, 'a'), ample);
  const std::size_t capacity = spare.next_capacity();
  receive("small", ample);
  EXPECT_LT(charged, 1000u);
  Budget small{capacity / 2};
  receive(std::string(100'000, 'b'), small);
  EXPECT_LE(charged, capacity / 2);
  ASSERT_LT(spare.next_capacity(), capacity);
  (void)spare.take();  // the buffer of that message
  EXPECT_EQ(spare.next_capacity(), capacity);
}

TEST_F(SpareBuffersTest, IsBounded) {
  for (int i = 0; i < 20; ++i) spare.keep(at(0s), LargeBytes(1 << 20));
  std::size_t total = 0;
  while (spare.next_capacity() > 0) total += spare.take().capacity();
  EXPECT_EQ(total, SpareBuffers::bytes_max);
}

TEST_F(SpareBuffersTest, IsFreedAfterItsLifetime) {
  receive(std::string(1 << 20, 'a'), ample);
  spare.on_deadline(at(999ms));
  EXPECT_GT(spare.next_capacity(), 0u);
  spare.on_deadline(at(1s));
  EXPECT_EQ(spare.next_capacity(), 0u);
}

TEST_F(SpareBuffersTest, ASessionWakesUpToFreeItAndKeepsNoneOfAPushPull) {
  const std::string large(1 << 20, 'a');
  Bench bench{config};
  bench.accept(1);
  bench.bytes(1, push_pull(large));
  EXPECT_EQ(bench.session.next_deadline(), at(0s) + config.stream_timeout);
  bench.accept(2);
  bench.bytes(2, user(large), at(2s));
  EXPECT_EQ(bench.session.next_deadline(), at(3s));
  bench.session.on_deadline(at(3s));
  EXPECT_EQ(bench.session.next_deadline(), at(0s) + config.stream_timeout);
  EXPECT_EQ(bench.session.streams(), 2u);
}

}  // namespace
}  // namespace gossipod::session
