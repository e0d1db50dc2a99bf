// The contracts of the functions in runtime/posix, for both native and fallback implementations.
#include <arpa/inet.h>
#include <fcntl.h>
#include <gossipod/entropy.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <ctime>
#include <string>
#include <vector>

#include "runtime/posix/arrival_stamps.h"
#include "runtime/posix/batches.h"
#include "runtime/posix/fork_mark.h"
#include "runtime/posix/new_socket.h"
#include "runtime/posix/ready_flag.h"
#include "runtime/posix/sleep_time.h"
#include "runtime/posix/system.h"
#include "runtime/sockets/address.h"
#include "runtime/sockets/routes.h"

namespace gossipod::runtime {
namespace {

bool readable(int descriptor, int milliseconds = 0) {
  pollfd one{descriptor, POLLIN, 0};
  return ::poll(&one, 1, milliseconds) == 1;
}

void expect_our_flags(int descriptor) {
  EXPECT_NE(::fcntl(descriptor, F_GETFL) & O_NONBLOCK, 0);
  EXPECT_NE(::fcntl(descriptor, F_GETFD) & FD_CLOEXEC, 0);
}

Endpoint loopback() { return *Endpoint::from_ip("127.0.0.1", 0); }

// A socket bound to loopback, with its address from getsockname().
struct Bound {
  explicit Bound(int type) : fd{new_socket(AF_INET, type)} {
    size = to_sockaddr(loopback(), AF_INET, address);
    auto* const as_address = reinterpret_cast<sockaddr*>(&address);
    EXPECT_EQ(::bind(fd.get(), as_address, size), 0);
    EXPECT_EQ(::getsockname(fd.get(), as_address, &size), 0);
  }
  [[nodiscard]] int get() const { return fd.get(); }
  Fd fd;
  sockaddr_storage address{};
  socklen_t size = 0;
};

// --- Ready flag

TEST(ReadyFlag, IsReadableWhileSet) {
  ReadyFlag flag = ReadyFlag::open();
  expect_our_flags(flag.descriptor());
  for (int round = 0; round < 3; ++round) {
    EXPECT_FALSE(readable(flag.descriptor()));
    flag.set(true);
    flag.set(true);
    EXPECT_TRUE(readable(flag.descriptor()));
    flag.set(false);
    flag.set(false);
  }
}

TEST(ReadyFlag, WithoutADescriptorDoesNothing) {
  ReadyFlag flag;
  EXPECT_LT(flag.descriptor(), 0);
  flag.set(true);
}

// --- Sockets

TEST(NewSocket, IsNonBlockingAndCloseOnExec) {
  expect_our_flags(new_socket(AF_INET, SOCK_STREAM).get());
  expect_our_flags(new_socket(AF_INET6, SOCK_DGRAM).get());
}

TEST(NewSocket, ReportsTheError) {
  EXPECT_FALSE(new_socket(-1, SOCK_STREAM));
  EXPECT_EQ(errno, EAFNOSUPPORT);
}

TEST(AcceptOne, ReturnsTheConnectionAndPeerAddress) {
  const Bound listener{SOCK_STREAM};
  ASSERT_EQ(::listen(listener.get(), 4), 0);
  sockaddr_storage from{};
  EXPECT_FALSE(accept_one(listener.get(), from));
  EXPECT_TRUE(errno == EAGAIN || errno == EWOULDBLOCK);

  const Bound caller{SOCK_STREAM};
  static_cast<void>(::connect(caller.get(), reinterpret_cast<const sockaddr*>(&listener.address),
                              listener.size));  // may still be in progress
  ASSERT_TRUE(readable(listener.get(), 10'000));
  const Fd accepted = accept_one(listener.get(), from);
  ASSERT_TRUE(accepted);
  expect_our_flags(accepted.get());
  EXPECT_EQ(from_sockaddr(from), from_sockaddr(caller.address));
}

// --- Batches of datagrams

struct Batch : testing::Test {
  // Builds message headers that send the texts to `receiver`.
  std::vector<BatchHeader> letters(const std::vector<std::string>& texts) {
    pieces.clear();
    for (const std::string& text : texts) {
      pieces.push_back({const_cast<char*>(text.data()), text.size()});
    }
    std::vector<BatchHeader> headers(texts.size());
    for (std::size_t i = 0; i < texts.size(); ++i) {
      headers[i].msg_hdr.msg_name = &receiver.address;
      headers[i].msg_hdr.msg_namelen = receiver.size;
      headers[i].msg_hdr.msg_iov = &pieces[i];
      headers[i].msg_hdr.msg_iovlen = 1;
    }
    return headers;
  }
  // Receives up to four pending datagrams in one call.
  [[nodiscard]] std::vector<std::string> received() const {
    std::array<std::array<char, 8>, 4> buffers{};
    std::array<iovec, 4> places{};
    std::array<BatchHeader, 4> headers{};
    for (std::size_t i = 0; i < 4; ++i) {
      places[i] = {buffers[i].data(), buffers[i].size()};
      headers[i].msg_hdr.msg_iov = &places[i];
      headers[i].msg_hdr.msg_iovlen = 1;
    }
    std::vector<std::string> texts;
    const int count = receive_messages(receiver.get(), headers);
    for (int i = 0; i < count; ++i) {
      const auto at = static_cast<std::size_t>(i);
      texts.emplace_back(buffers[at].data(), headers[at].msg_len);
      if ((headers[at].msg_hdr.msg_flags & MSG_TRUNC) != 0) texts.back() += "...";
    }
    return texts;
  }
  const Bound sender{SOCK_DGRAM};
  Bound receiver{SOCK_DGRAM};
  std::vector<iovec> pieces;
};

using Texts = std::vector<std::string>;

TEST_F(Batch, ArrivesInOrderUpToCapacity) {
  const Texts texts{"a", "", "ccc", "dddddddddd", "e"};
  auto headers = letters(texts);
  ASSERT_EQ(send_messages(sender.get(), headers), 5);
  EXPECT_EQ(headers[2].msg_len, 3u);
  EXPECT_EQ(received(), (Texts{"a", "", "ccc", "dddddddd..."}));
  EXPECT_EQ(received(), Texts{"e"});
}

TEST_F(Batch, ReceivingFromAnEmptySocketFails) {
  EXPECT_TRUE(received().empty());
  EXPECT_TRUE(errno == EAGAIN || errno == EWOULDBLOCK);
}

TEST_F(Batch, StopsAtTheFirstRejectedDatagram) {
  const Texts texts{"a", std::string(70'000, 'b'), "c"};
  auto headers = letters(texts);
  const std::span<BatchHeader> all{headers};
  EXPECT_EQ(send_messages(sender.get(), all), 1);
  EXPECT_EQ(send_messages(sender.get(), all.subspan(1)), -1);
  EXPECT_EQ(errno, EMSGSIZE);
  EXPECT_EQ(send_messages(sender.get(), all.subspan(2)), 1);
  EXPECT_EQ(received(), (Texts{"a", "c"}));
}

// --- Receive timestamps

Duration wall_clock() {
  timespec now{};
  ::clock_gettime(CLOCK_REALTIME, &now);
  return std::chrono::seconds{now.tv_sec} + std::chrono::nanoseconds{now.tv_nsec};
}

TEST(ArrivalStamps, LieBetweenSendingAndReceiving) {
  const Bound receiver{SOCK_DGRAM};
  const Bound sender{SOCK_DGRAM};
  ask_for_stamps(receiver.get());
  const Duration before = wall_clock();
  ASSERT_EQ(::sendto(sender.get(), "x", 1, 0, reinterpret_cast<const sockaddr*>(&receiver.address),
                     receiver.size),
            1);
  ASSERT_TRUE(readable(receiver.get(), 10'000));

  alignas(cmsghdr) std::array<char, stamp_bytes> control{};
  char byte = 0;
  iovec place{&byte, 1};
  msghdr header{};
  header.msg_iov = &place;
  header.msg_iovlen = 1;
  header.msg_control = control.data();
  header.msg_controllen = control.size();
  ASSERT_EQ(::recvmsg(receiver.get(), &header, 0), 1);
  const Duration after = wall_clock();
  EXPECT_EQ(header.msg_flags & MSG_CTRUNC, 0);
  const auto stamp = stamp_of(header);
  ASSERT_TRUE(stamp);
  const Duration at =
      std::chrono::seconds{stamp->tv_sec} + std::chrono::nanoseconds{stamp->tv_nsec};
  constexpr Duration coarse = std::chrono::microseconds{1};  // the resolution on some systems
  EXPECT_GE(at + coarse, before);
  EXPECT_LE(at, after);
}

TEST(ArrivalStamps, AreAbsentUnlessEnabled) { EXPECT_FALSE(stamp_of(msghdr{})); }

// --- Fork

// Returns the result in a forked child, from 0 to 255.
template <class Question>
int asked_in_child(Question question) {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(question());
  int status = 0;
  EXPECT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_TRUE(WIFEXITED(status));
  return WEXITSTATUS(status);
}

TEST(ForkMark, DetectsTheChild) {
  const ForkMark mark;
  EXPECT_FALSE(mark.forked());
  EXPECT_EQ(asked_in_child([&] { return mark.forked() ? 1 : 0; }), 1);
  EXPECT_FALSE(mark.forked());
}

// --- Other functions

TEST(RandomBytes, FillFromTheBeginning) {
  std::array<std::uint8_t, 1000> bytes{};
  system_entropy()->fill(bytes);
  EXPECT_LT(std::ranges::count(bytes, 0), 50);  // 4 on average
}

TEST(SleepTime, IsNeverNegative) {
  constexpr Duration noise = std::chrono::milliseconds{1};
  EXPECT_GE(sleep_time() + noise, Duration::zero());
}

TEST(Routes, ThisMachineIsReachedFromItself) {
  EXPECT_EQ(source_towards(*Endpoint::from_ip("127.0.0.1", 7946)), loopback());
}

TEST(Routes, TheDefaultRouteHasALocalSourceAddress) {
  const auto source = default_source(Family::v4);
  if (!source) return;  // no default route
  const auto own = own_addresses();
  EXPECT_NE(std::ranges::find(own, *source), own.end()) << to_string(*source);
}

}  // namespace
}  // namespace gossipod::runtime
