// Datagrams arrive one by one and unchanged, whether or not the kernel carries them as a unit.
#include "runtime/sockets/segmentation.h"

#include <gtest/gtest.h>
#include <poll.h>

#include <memory>
#include <string>
#include <vector>

#include "runtime/sockets/datagrams.h"
#include "runtime/sockets/segment_splitter.h"

namespace gossipod::runtime {
namespace {

class Segments : public testing::Test {
 protected:
  static Sockets open() { return *open_sockets({*Endpoint::from_ip("127.0.0.1", 0), 1 << 20}); }

  // Returns the number of messages in which the datagrams arrived.
  std::size_t transfer(const std::vector<std::size_t>& sizes) {
    std::vector<std::string> texts;
    texts.reserve(sizes.size());
    std::vector<TxDatagram> batch;
    for (const std::size_t size : sizes) {
      texts.emplace_back(size, static_cast<char>('a' + texts.size() % 26));
      batch.push_back({{receiver.local, {}}, as_bytes(texts.back())});
    }
    EXPECT_EQ(datagrams->send(sender, batch), batch.size());
    EXPECT_FALSE(datagrams->take_refusal());

    std::vector<std::string> received;
    std::size_t messages = 0;
    SegmentSplitter splitter;
    const auto keep = [&](std::span<RxDatagram> all) {
      for (const RxDatagram& one : all) received.emplace_back(as_text(one.bytes));
    };
    pollfd readable{receiver.datagrams.get(), POLLIN, 0};
    while (received.size() < texts.size() && ::poll(&readable, 1, 10'000) == 1) {
      const auto some = datagrams->receive(readable.fd);
      messages += some.size();
      splitter.add(some, datagrams->segment_bytes(some.size()), keep);
      do {
        splitter.begin_iteration(keep);
      } while (splitter.has_left_over());
      splitter.begin_iteration(keep);
    }
    EXPECT_EQ(received, texts);
    return messages;
  }

  Sockets sender = open();
  Sockets receiver = open();
  std::unique_ptr<Datagrams> datagrams = std::make_unique<Datagrams>();
};

TEST_F(Segments, DatagramsOfOneSizeTravelTogetherIfTheKernelCan) {
  const std::size_t messages = transfer(std::vector<std::size_t>(40, 1'400));
  EXPECT_EQ(messages, enable_segments(sender.datagrams.get()) ? 1U : 40U);
}

TEST_F(Segments, OtherSizesEndAUnit) {
  transfer({100, 100, 100, 100, 30, 100, 100, 100, 100, 200, 0, 0, 0, 0, 5, 5, 5, 5, 5, 0, 5});
  transfer(std::vector<std::size_t>(150, 10));
  transfer(std::vector<std::size_t>(50, 1'400));
  transfer(std::vector<std::size_t>(5, 16'000));
}

TEST_F(Segments, WithoutSupportTheyTravelAlone) {
  sender.segmentation = Segmentation{false};
  EXPECT_EQ(transfer(std::vector<std::size_t>(20, 100)), 20U);
}

#ifdef SO_NO_CHECK
TEST_F(Segments, ARefusedUnitIsSentInPiecesAndTriedAgainLater) {
  const auto omit_checksums = [&](int value) {  // Linux then refuses units
    ::setsockopt(sender.datagrams.get(), SOL_SOCKET, SO_NO_CHECK, &value, sizeof value);
  };
  const std::vector<std::size_t> sizes(50, 100);
  const std::size_t usual = transfer(sizes);
  omit_checksums(1);
  EXPECT_EQ(transfer(sizes), sizes.size());
  omit_checksums(0);
  for (int i = 0; i < 30; ++i) transfer(sizes);
  EXPECT_EQ(transfer(sizes), usual);
}
#endif

}  // namespace
}  // namespace gossipod::runtime
