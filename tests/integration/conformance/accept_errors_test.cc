// accept() errors for connections that broke in the backlog must not pause accepting. The tests
// inject these errors.
#include <sys/socket.h>

#include <cerrno>
#include <cstddef>
#include <deque>

#include "integration/conformance/world.h"

namespace gossipod::test {
namespace {

std::deque<int> errors;  // for the next calls
int every_time = 0;      // for all calls, if not 0
std::size_t calls = 0;

// Whether the next call fails, with errno.
bool fails() {
  ++calls;
  const int error = errors.empty() ? every_time : errors.front();
  if (!errors.empty()) errors.pop_front();
  if (error != 0) errno = error;
  return error != 0;
}

}  // namespace
}  // namespace gossipod::test

// The linker's --wrap option redirects all calls. Which function is used depends on the system.
extern "C" {
int __wrap_accept4(int socket, sockaddr* address, socklen_t* size, int flags);
int __real_accept4(int socket, sockaddr* address, socklen_t* size, int flags);
int __wrap_accept(int socket, sockaddr* address, socklen_t* size);
int __real_accept(int socket, sockaddr* address, socklen_t* size);
}

int __wrap_accept4(int socket, sockaddr* address, socklen_t* size, int flags) {
  return gossipod::test::fails() ? -1 : __real_accept4(socket, address, size, flags);
}

int __wrap_accept(int socket, sockaddr* address, socklen_t* size) {
  return gossipod::test::fails() ? -1 : __real_accept(socket, address, size);
}

namespace gossipod::test {
namespace {

class AcceptErrors : public Conformance {
 protected:
  void TearDown() override {
    errors.clear();
    every_time = 0;
  }
};

INSTANTIATE_TEST_SUITE_P(Bodies, AcceptErrors, testing::ValuesIn(bodies_on_sockets()),
                         [](const auto& body) { return std::string{body.param.name}; });
GTEST_ALLOW_UNINSTANTIATED_PARAMETERIZED_TEST(AcceptErrors);

TEST_P(AcceptErrors, NetworkErrorsDoNotPauseAccepting) {
  const auto a = node();
  const auto b = node();
  errors = {ENETDOWN,     EPROTO,     ENOPROTOOPT, EHOSTDOWN,    ENONET,
            EHOSTUNREACH, EOPNOTSUPP, ENETUNREACH, ECONNABORTED, EINTR};
  connect(*a, *b);
  connect(*a, *b, 2);
  EXPECT_EQ(b->sink.troubles[Trouble::accept_paused], 0u);
}

// If these errors persist, the link backs off as for any other error.
TEST_P(AcceptErrors, PersistentErrorsCauseBackoff) {
  const auto a = node();
  const auto b = node();
  every_time = EPROTO;
  calls = 0;
  a->link->open(StreamId{1}, {b->at(), {}});
  ASSERT_TRUE(until([&] { return b->sink.troubles[Trouble::accept_paused] == 3; }));
  EXPECT_LE(calls, 20u);
  every_time = 0;
  EXPECT_TRUE(until([&] { return b->sink.incoming.size() == 1; }));
}

}  // namespace
}  // namespace gossipod::test
