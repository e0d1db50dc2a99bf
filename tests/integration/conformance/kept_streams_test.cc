// Kept streams (Link::keep). The failure detector takes a FIN as evidence that a process has ended
// and an error as no evidence, so a link must never report one as the other.
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "integration/conformance/world.h"
#include "runtime/keepalive.h"

namespace gossipod::test {
namespace {

class KeptStreams : public Conformance {
 protected:
  // A link checks its accepted kept streams only when it runs, which a real node does regularly.
  std::unique_ptr<Node> ticking_node() {
    auto made = node();
    Recorder& sink = made->sink;
    sink.turned = [&sink](TimePoint now) { sink.deadline = now + std::chrono::milliseconds{100}; };
    sink.deadline = loop->now();
    loop->reschedule(sink);
    return made;
  }

  // One kept stream in each direction, by the ids at `observer` and at `peer`.
  struct Kept {
    std::array<StreamId, 2> observed;
    std::array<StreamId, 2> peers;
  };
  Kept keep_both_ways(Node& observer, Node& peer, std::uint32_t number = 1) {
    const Pair out = connect(observer, peer, number);
    const Pair in = connect(peer, observer, number);
    const Kept kept{.observed = {out.out, in.in}, .peers = {out.in, in.out}};
    for (const StreamId id : kept.observed) EXPECT_TRUE(observer.link->keep(id));
    for (const StreamId id : kept.peers) EXPECT_TRUE(peer.link->keep(id));
    loop->turn(std::chrono::milliseconds{1});
    return kept;
  }

  // Waits for the end of the stream, and says how it was reported.
  std::string end_of(Node& observer, StreamId id) {
    const Recorder::Stream& stream = observer.sink[id];
    if (!until([&] { return stream.peer_finished || stream.closed; })) return "none";
    if (stream.peer_finished) return stream.why ? "FIN and error" : "FIN";
    return stream.why && stream.why->code != Errc::system ? "error" : "wrong error";
  }
};

INSTANTIATE_TEST_SUITE_P(Bodies, KeptStreams, testing::ValuesIn(bodies()),
                         [](const auto& body) { return std::string{body.param.name}; });

TEST_P(KeptStreams, BothSidesReportTheSameEnds) {
  const auto a = node();
  const auto b = node();
  const Pair pair = connect(*a, *b, 1);
  const StreamEnds opened = a->link->ends(pair.out).value_or(StreamEnds{});
  const StreamEnds accepted = b->link->ends(pair.in).value_or(StreamEnds{});
  EXPECT_EQ(opened.remote, b->link->local());
  EXPECT_EQ(opened.remote, accepted.local);
  EXPECT_EQ(opened.local, accepted.remote);
  a->link->reset(pair.out);
  EXPECT_FALSE(a->link->ends(pair.out));
}

// One test, because the end of an accepted stream is noticed only after 5 s.
TEST_P(KeptStreams, DistinguishesFinFromReset) {
  const auto a = ticking_node();
  const auto b = node();
  auto c = node();
  const Kept closed = keep_both_ways(*a, *b, 1);
  const Kept reset = keep_both_ways(*a, *b, 2);
  const Kept reset_after_bytes = keep_both_ways(*a, *b, 3);
  const Kept destroyed = keep_both_ways(*a, *c, 4);

  for (const StreamId id : reset_after_bytes.peers) b->link->write(id, shared(pattern(10)));
  connect(*a, *b, 5);  // the bytes have arrived by now
  for (const StreamId id : reset_after_bytes.peers) b->link->reset(id);
  for (const StreamId id : reset.peers) b->link->reset(id);
  for (const StreamId id : closed.peers) b->link->close(id);
  const Endpoint address = c->at();
  c.reset();
  c = node(address);  // the closed streams do not block the port
  ASSERT_TRUE(c->link);

  for (std::size_t i = 0; i < 2; ++i) {
    EXPECT_EQ(end_of(*a, closed.observed[i]), "FIN") << i;
    EXPECT_EQ(end_of(*a, destroyed.observed[i]), "FIN") << i;
    EXPECT_EQ(end_of(*a, reset.observed[i]), "error") << i;
    EXPECT_EQ(end_of(*a, reset_after_bytes.observed[i]), "error") << i;
  }
  connect(*a, *c, 6);
}

class KeptSockets : public KeptStreams {};

INSTANTIATE_TEST_SUITE_P(Bodies, KeptSockets, testing::ValuesIn(bodies_on_sockets()),
                         [](const auto& body) { return std::string{body.param.name}; });
GTEST_ALLOW_UNINSTANTIATED_PARAMETERIZED_TEST(KeptSockets);

int option(int descriptor, int level, int name) {
  int value = 0;
  socklen_t size = sizeof value;
  ::getsockopt(descriptor, level, name, &value, &size);
  return value;
}

TEST_P(KeptSockets, BothEndsUseKeepalive) {
  const auto a = node();
  const auto b = node();
  keep_both_ways(*a, *b);
  connect(*a, *b, 2);  // not kept
  int count = 0;
  for (const auto& entry : std::filesystem::directory_iterator{"/proc/self/fd"}) {
    const int descriptor = std::stoi(entry.path().filename());
    if (descriptor <= STDERR_FILENO || option(descriptor, SOL_SOCKET, SO_KEEPALIVE) == 0) continue;
    ++count;
    EXPECT_EQ(option(descriptor, IPPROTO_TCP, TCP_KEEPIDLE), runtime::keepalive_idle_seconds);
    EXPECT_EQ(option(descriptor, IPPROTO_TCP, TCP_KEEPINTVL), runtime::keepalive_interval_seconds);
    EXPECT_EQ(option(descriptor, IPPROTO_TCP, TCP_KEEPCNT), runtime::keepalive_probes);
  }
  EXPECT_EQ(count, 4);
}

// The failing write consumes the socket's error, and a read then returns no bytes.
TEST_P(KeptSockets, ResetThatAWriteFindsFirstIsReportedAsError) {
  const auto a = node();
  const auto b = node();
  const Pair pair = connect(*a, *b);
  b->link->pause(pair.in, true);
  a->link->pause(pair.out, true);
  b->link->reset(pair.in);
  connect(*a, *b, 2);  // the reset has arrived by now
  a->link->write(pair.out, shared(pattern(10)));
  a->link->pause(pair.out, false);
  EXPECT_EQ(end_of(*a, pair.out), "error");
}

TEST_P(KeptSockets, KilledProcessSendsFin) {
  const auto a = node();
  const Endpoint parent = a->at();
  const pid_t child = ::fork();
  if (child == 0) {
    // Opens one stream and sends its address in a datagram; dies once it has accepted one too.
    ::alarm(60);
    static_cast<void>(loop.release());  // the parent's
    loop = *GetParam().make();
    const auto b = node();
    b->link->open(StreamId{1}, {parent, {}});
    b->send(parent, pattern(1));
    until([&] { return b->sink[StreamId{1}].opened && !b->sink.incoming.empty(); });
    b->link->keep(StreamId{1});
    b->link->keep(b->sink.incoming.at(0));
    until([&] { return !b->sink.packets.empty(); });
    ::kill(::getpid(), SIGKILL);
  }
  ASSERT_TRUE(until([&] { return !a->sink.packets.empty() && !a->sink.incoming.empty(); }));
  const Endpoint peer = a->sink.packets[0].arrival.from;
  const std::array ids{StreamId{1}, a->sink.incoming[0]};
  a->link->open(ids[0], {peer, {}});
  ASSERT_TRUE(until([&] { return a->sink[ids[0]].opened; }));
  for (const StreamId id : ids) EXPECT_TRUE(a->link->keep(id));
  a->send(peer, pattern(1));
  a->link->pause(ids[1], false);  // saves the wait for the periodic check
  for (const StreamId id : ids) EXPECT_EQ(end_of(*a, id), "FIN");
  int status = 0;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_EQ(WTERMSIG(status), SIGKILL);
}

}  // namespace
}  // namespace gossipod::test
