// Idle connections that exhaust the per-address or descriptor limit must not lock out the next
// client from that address, which may be a NAT gateway.
#include <gossipod/limits.h>
#include <netinet/in.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "integration/cluster/world.h"
#include "support/descriptors.h"

namespace gossipod::test {
namespace {

class Idle {
 public:
  Idle(std::uint16_t port, std::size_t count) {
    sockaddr_in to = loopback_address(port);
    for (std::size_t i = 0; i < count; ++i) {
      sockets_.push_back(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
      EXPECT_EQ(::connect(sockets_.back(), reinterpret_cast<sockaddr*>(&to), sizeof to), 0);
    }
  }
  ~Idle() {
    for (const int socket : sockets_) ::close(socket);
  }
  Idle(const Idle&) = delete;
  Idle& operator=(const Idle&) = delete;

 private:
  std::vector<int> sockets_;
};

TEST(IdleConnections, DoNotLockOutTheirSourceAddress) {
  // Without bonds, so that `streams_open` counts only incoming connections.
  const Gossipod a =
      started(built(quick("a").with_stream_timeout(patience).with_watch_connections(0)));
  const Idle idle{a.local_endpoint().port, limits::streams_in_per_source_max + 10};
  ASSERT_TRUE(eventually(
      [&] { return a.stats()[Counter::streams_accepted] > limits::streams_in_per_source_max; }));
  Gossipod b = started(built(quick("b")));
  const auto joined = b.join({address(a)}, 20s);
  EXPECT_TRUE(joined) << to_string(joined.error());
  EXPECT_LE(a.stats().streams_open, limits::streams_in_per_source_max);
}

TEST(IdleConnections, AreEvictedWhenDescriptorsRunOut) {
  rlimit before{};
  ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &before), 0);
  const rlimit few{descriptors() + 200, before.rlim_max};  // io_uring reads it at startup
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &few), 0);
  const Gossipod a = started(built(quick("a").with_stream_timeout(10s)));
  Gossipod b = started(built(quick("b").with_stream_timeout(patience)));
  const Idle idle{a.local_endpoint().port, 40};
  ASSERT_TRUE(eventually([&] { return a.stats().streams_open == 40; }));
  std::vector<int> taken;
  for (int next = 0; next >= 0; next = ::dup(0)) taken.push_back(next);
  ::close(taken.back());  // for the joining node
  taken.pop_back();
  const auto joined = b.join({address(a)}, 5s);
  EXPECT_TRUE(joined) << to_string(joined.error());
  EXPECT_GT(a.stats()[Counter::accept_pauses], 0u);
  for (std::size_t i = 1; i < taken.size(); ++i) ::close(taken[i]);
  EXPECT_EQ(::setrlimit(RLIMIT_NOFILE, &before), 0);
}

}  // namespace
}  // namespace gossipod::test
