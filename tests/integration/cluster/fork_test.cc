// The child of a process that forks has a copy of its parent's nodes, and no thread that turns
// them. Whatever it calls says so, at once; destroying the copy disturbs nobody. It holds none
// of their sockets.
#include <fcntl.h>
#include <gossipod/async.h>
#include <gossipod/gossipod.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <array>
#include <atomic>
#include <fstream>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "integration/cluster/child.h"
#include "integration/cluster/world.h"
#include "support/fork_safety.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;
using test::address;
using test::built;
using test::Checks;
using test::hosted;
using test::in_child;
using test::own_ip;
using test::patience;
using test::quick;
using test::started;
using Kind = Event::Kind;

void check_refused(Checks& checks, Gossipod& copy) {
  checks.that(!copy.is_running());
  checks.that(copy.members().empty());
  checks.that(copy.local_member().name.empty());
  checks.that(copy.local_endpoint().port == 0);
  checks.that(copy.stats().body == test::body_name());
  checks.refused(copy.join({"127.0.0.1:1"}, patience));
  checks.refused(copy.leave(patience));
  checks.refused(copy.remove("b"));
  checks.refused(copy.send("b", "x"));
  checks.refused(copy.send_to(*Endpoint::from_ip("127.0.0.1", 1), "x"));
  checks.refused(copy.send_reliable("b", "x", patience));
  checks.refused(copy.broadcast("x"));
  checks.refused(copy.set_metadata("x", patience));
  checks.refused(copy.ping("b"));
  checks.refused(copy.add_key(std::vector<std::uint8_t>(16, 1)));
  checks.refused(copy.wait_until([](const Members&) { return false; }, patience));
  checks.that(!copy.next_event());
  checks.that(!copy.next_event(patience));
  checks.that(copy.event_descriptor() == -1);
  checks.that(copy.keys().empty());
  int told = 0;
  const std::vector<std::string> seeds{"127.0.0.1:1"};
  Async::join(copy, seeds, {}, [&](const Result<JoinReport>& result) {
    checks.refused(result);
    ++told;
  });
  Async::broadcast(copy, "x", {}, [&](const Result<void>& result) {
    checks.refused(result);
    ++told;
  });
  checks.that(told == 2);
}

void talk(Gossipod& from, Gossipod& to, const std::string& name, const std::string& text) {
  const auto sent = from.send_reliable(name, text, patience);
  ASSERT_TRUE(sent) << to_string(sent.error());
  while (auto event = to.next_event(patience)) {
    EXPECT_NE(event->kind, Kind::leave);
    if (event->kind == Kind::message && event->data == text) return;
  }
  FAIL() << name << " did not hear it";
}

TEST(Fork, TheCopyDoesNothingAndSaysSo) {
  std::optional<Gossipod> a{started(built(quick("a")))};
  Gossipod b = started(built(quick("b")));
  ASSERT_TRUE(b.join({address(*a)}, patience));
  EXPECT_TRUE(in_child([&](Checks& checks) {
    check_refused(checks, *a);
    a->stop();
    a.reset();
    Gossipod moved = std::move(b);
    check_refused(checks, moved);
  }));
  EXPECT_TRUE(a->is_running());
  talk(*a, b, "b", "still here");
  talk(b, *a, "a", "so am I");
  EXPECT_TRUE(test::ping_is_answered(b, "a"));
  Gossipod c = started(built(quick("c")));
  EXPECT_TRUE(c.join({address(*a)}, patience));
}

TEST(Fork, TheCopyOfAHostToo) {
  std::optional<Host> host{hosted()};
  const auto recorder = std::make_shared<test::Recorder>();
  Parts parts;
  parts.handler = recorder;
  auto a = host->start(built(quick("a")));
  auto b = host->start(built(quick("b")), parts);
  ASSERT_TRUE(a && b);
  ASSERT_TRUE(b->join({address(*a)}, patience));
  EXPECT_TRUE(recorder->await(Kind::join, "a"));  // the handlers' thread exists
  EXPECT_TRUE(in_child([&](Checks& checks) {
    checks.refused(host->start(built(quick("c"))));
    check_refused(checks, *a);
    host.reset();
    check_refused(checks, *b);
  }));
  ASSERT_TRUE(a->send_reliable("b", "still here", patience));
  EXPECT_TRUE(recorder->await(Kind::message));
  EXPECT_TRUE(test::ping_is_answered(*b, "a"));
}

TEST(Fork, NoLockIsWaitedForThatSomebodyHadAtThatMoment) {
  std::optional<Gossipod> a{started(built(quick("a")))};
  std::atomic<bool> over{false};
  std::vector<std::thread> busy;
  for (int i = 0; i < 2; ++i) {
    busy.emplace_back([&] {
      while (!over) {
        EXPECT_EQ(a->members().size(), 1u);
        if (test::allocator_is_fork_safe) static_cast<void>(a->broadcast("x"));
        static_cast<void>(a->next_event());
      }
    });
  }
  for (int i = 0; i < 20; ++i) {
    EXPECT_TRUE(in_child([&](Checks& checks) {
      check_refused(checks, *a);
      a.reset();
    }));
  }
  over = true;
  for (std::thread& thread : busy) thread.join();
}

constexpr int descriptors_checked = 512;

// Network sockets and io_uring instances that this process holds. Allocates nothing.
int network_descriptors() {
  int count = 0;
  for (int descriptor = STDERR_FILENO + 1; descriptor < descriptors_checked; ++descriptor) {
    sockaddr_storage address{};
    socklen_t size = sizeof address;
    if (::getsockname(descriptor, reinterpret_cast<sockaddr*>(&address), &size) == 0) {
      count += address.ss_family != AF_UNIX ? 1 : 0;
      continue;
    }
    std::array<char, 32> path{};
    std::array<char, 64> target{};
    std::snprintf(path.data(), path.size(), "/proc/self/fd/%d", descriptor);
    if (::readlink(path.data(), target.data(), target.size() - 1) < 0) continue;
    count += std::string_view{target.data()} == "anon_inode:[io_uring]" ? 1 : 0;
  }
  return count;
}

bool maps_a_ring() {
  std::ifstream maps{"/proc/self/maps"};
  for (std::string line; std::getline(maps, line);) {
    if (line.ends_with("[io_uring]")) return true;
  }
  return false;
}

TEST(Fork, TheChildHoldsNoSocketWhileConnectionsOpenAndClose) {
  Gossipod a = started(built(quick("a")));
  Gossipod b = started(built(quick("b")));
  ASSERT_TRUE(b.join({address(a)}, patience));
  std::atomic<bool> over{false};
  std::thread busy{[&] {
    while (!over) {
      static_cast<void>(a.send_reliable("b", "x", patience));
      while (b.next_event()) continue;
    }
  }};
  for (int i = 0; i < 200 && !HasFailure(); ++i) {
    EXPECT_TRUE(in_child([](Checks& checks) { checks.that(network_descriptors() == 0); }));
  }
  over = true;
  busy.join();
  EXPECT_TRUE(in_child([](Checks& checks) { checks.that(!maps_a_ring()); }));
  talk(a, b, "b", "still here");
}

TEST(Fork, ThePortIsFreeWhileTheChildLives) {
  std::optional<Gossipod> a{started(built(quick("a").with_addr(own_ip())))};
  const Config same_port =
      built(quick("a").with_addr(own_ip()).with_port(a->local_endpoint().port));
  const pid_t child = ::fork();
  if (child == 0) {
    ::alarm(60);
    for (;;) ::pause();
  }
  ASSERT_GT(child, 0);
  ::kill(child, SIGSTOP);  // it has released the sockets before fork() returned
  a.reset();
  const auto again = Gossipod::start(same_port);
  EXPECT_TRUE(again) << to_string(again.error());
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
}

// As a daemon does: the child reuses all descriptor numbers and forks again.
TEST(Fork, DescriptorsOfTheApplicationAreLeftAlone) {
  std::optional<Gossipod> a{started(built(quick("a")))};
  started(built(quick("stopped"))).stop();
  std::array<int, 16> own{};  // some have numbers that the stopped node had
  for (int& descriptor : own) descriptor = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
  const auto is_null_device = [](int descriptor) {
    struct stat status {};
    return ::fstat(descriptor, &status) == 0 && S_ISCHR(status.st_mode);
  };
  EXPECT_TRUE(in_child([&](Checks& checks) {
    for (const int descriptor : own) checks.that(is_null_device(descriptor));
    constexpr int first = STDERR_FILENO + 1;
    for (int number = first; number < descriptors_checked; ++number) ::dup2(own[0], number);
    a.reset();
    checks.that(in_child([&](Checks& inner) {
      for (int number = first; number < descriptors_checked; ++number) {
        inner.that(is_null_device(number));
      }
    }));
  }));
  for (const int descriptor : own) ::close(descriptor);
}

// ThreadSanitizer does not support new threads in the child of a multithreaded process.
#if !defined(__SANITIZE_THREAD__)
TEST(Fork, TheChildMayStartNodesOfItsOwn) {
  Gossipod a = started(built(quick("a")));
  const std::string seed = address(a);
  EXPECT_TRUE(in_child([&](Checks& checks) {
    auto own = Gossipod::start(*quick("own").build());
    checks.that(own.has_value());
    if (!own) return;
    const auto joined = own->join({seed}, patience);
    checks.that(joined.has_value());
    checks.that(own->members().size() == 2);
    checks.that(own->leave(patience).has_value());
  }));
  EXPECT_TRUE(test::sees(a, Kind::leave, "own"));
  EXPECT_TRUE(a.is_running());
}
#endif

}  // namespace
}  // namespace gossipod
