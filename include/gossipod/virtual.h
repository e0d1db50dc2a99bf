// VirtualLoop: a whole network in one object and in virtual time. For deterministic tests of your
// own, and for the simulator: the same nodes, the same code, but a minute passes as fast as the
// computer can think, and the same seed gives the same run, byte for byte.
//
// Any number of links, on any addresses: everybody attached to one VirtualLoop can reach everybody
// else, unless you cut, stall or kill. Time stands still except in turn(), which jumps to the next
// thing that is due.
//
// Threads: one, post() included. No sockets, no clock, no thread is touched.
#pragma once

#include <gossipod/export.h>
#include <gossipod/loop.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>

namespace gossipod::inline v0 {

// How well the network works. Each datagram and each piece of a stream takes a time between the two
// latencies; what is lost of a stream is sent again, and so comes later but in order.
struct VirtualConditions {
  Duration latency_min = std::chrono::microseconds{200};
  Duration latency_max = std::chrono::milliseconds{1};
  std::uint32_t loss_per_thousand = 0;
  std::uint32_t duplicate_per_thousand = 0;  // datagrams that arrive twice
  std::uint32_t flip_per_thousand = 0;       // datagrams with one bit that is not as it was sent
};

struct VirtualOptions {
  std::uint64_t seed = 1;
  VirtualConditions conditions = {};
  std::size_t turn_quota = 64;  // datagrams a link takes in one turn
};

// What became of the datagrams. Every one sent is delivered, lost, or on its way; a duplicate
// counts as sent once more.
struct VirtualTally {
  std::uint64_t sent = 0;
  std::uint64_t delivered = 0;
  std::uint64_t lost = 0;        // by the conditions, or by a cut
  std::uint64_t unclaimed = 0;   // nobody at that endpoint
  std::uint64_t overflowed = 0;  // the receiver did not keep up: LinkOptions::socket_buffer_bytes
  std::uint64_t congested = 0;   // the queue of a VirtualBottleneck was full
};

// A link of limited rate, with a queue that drops what does not fit. It applies to datagrams only.
struct VirtualBottleneck {
  std::uint64_t bytes_per_second = 0;  // 0: unlimited
  std::size_t queue_bytes = 0;
  std::size_t burst_bytes = 0;  // pass without delay; with no queue, the link is a policer
};

// What a middlebox does with the packets of a TCP connection that it has forgotten.
enum class VirtualUnknownFlow : std::uint8_t { drop, reset };

// What a proxy does with a connection while no process listens behind it.
enum class VirtualProxy : std::uint8_t { none, accept_and_close, accept_and_ignore, refuse };

enum class VirtualProxyState : std::uint8_t {
  running,
  stopped,  // it has closed all connections in order, and new ones are refused
  frozen,   // its kernel accepts connections, but nothing is forwarded until it runs again
};

// The kept streams (Link::keep) of one link.
struct VirtualKeptStreams {
  std::size_t opened = 0;    // working, and opened by this link
  std::size_t accepted = 0;  // working, and opened by the peer
  std::size_t stale = 0;     // half-open, or forgotten by a middlebox
  std::size_t not_kept = 0;  // the link's other streams
};

class GOSSIPOD_EXPORT VirtualLoop final : public Loop {
 public:
  explicit VirtualLoop(const VirtualOptions& options = {});
  ~VirtualLoop() override;
  VirtualLoop(const VirtualLoop&) = delete;
  VirtualLoop& operator=(const VirtualLoop&) = delete;

  // --- Loop. A link on 0.0.0.0 or :: gets what is sent to its port on any address that is not
  // taken. Descriptors cannot be watched here.
  [[nodiscard]] Result<std::unique_ptr<Link>> attach(const LinkOptions& options,
                                                     Sink& sink) override;
  [[nodiscard]] std::unique_ptr<Turns> drive(Sink& sink) override;
  [[nodiscard]] TimePoint now() const override;
  [[nodiscard]] std::optional<Duration> wall_clock_ahead() const override;
  // Jumps to the earliest thing due within `timeout` and handles all that is due at that instant;
  // if there is none, lets `timeout` pass.
  void turn(Duration timeout) override;
  void post(std::function<void()> task) override;
  void reschedule(Sink& sink) override;
  Result<void> watch(int descriptor, Interest interest,
                     std::function<void(Interest)> ready) override;
  void unwatch(int descriptor) override;
  [[nodiscard]] bool can_watch() const override;
  [[nodiscard]] Entropy& entropy() override;
  [[nodiscard]] bool turned_by_caller() const override;
  [[nodiscard]] std::string_view body() const override;
  // Makes the faults of `advertised` apply to a link on 0.0.0.0 or ::.
  void on_advertised(const Endpoint& bound, const Endpoint& advertised) override;

  // Turns until that much time has passed.
  void run_for(Duration span);

  // --- Faults, at any time
  void set_conditions(const VirtualConditions& conditions);
  // From now on nothing gets from one to the other. What is on its way arrives. Streams wait, as
  // TCP does: whoever uses them needs a timeout.
  void cut(const Endpoint& from, const Endpoint& to);
  void cut_both_ways(const Endpoint& one, const Endpoint& other);
  // Datagrams do not get there, streams do: like a firewall that knows TCP only.
  void cut_datagrams(const Endpoint& from, const Endpoint& to);
  // TCP packets are dropped in that direction; datagrams pass.
  void cut_streams(const Endpoint& from, const Endpoint& to);
  // A firewall refuses connections from one to the other. It answers packets of existing ones with
  // a reset, which only the sender of the packet sees.
  void reject_streams(const Endpoint& from, const Endpoint& to);
  // Ends all cuts and rejections in that direction.
  void heal(const Endpoint& from, const Endpoint& to);
  // Only members of the same group reach each other; everybody begins in group 0.
  void set_group(const Endpoint& member, std::uint32_t group);
  void heal_all();  // no cuts or rejections, and all in group 0
  // The process stops for that long, like one that was swapped out or got SIGSTOP: it does
  // nothing, while its sockets go on receiving. Then it gets everything at once.
  void stall(const Endpoint& member, Duration span);
  // The process ends without a word: its sockets are gone, its streams are reset, and its sink is
  // not called any more. Kept streams have no unread data, so they get an orderly close instead.
  // Its endpoint is free for another link.
  void kill(const Endpoint& member);
  // Power loss: like kill(), but nothing is sent and nothing is answered, so the peers' connections
  // stay half-open. TCP keepalive ends the kept ones after at most 40 s.
  void lose_host(const Endpoint& member);
  // The lost host is back: it resets its old connections and refuses new ones. Attaching a link to
  // the endpoint boots the host too.
  void boot_host(const Endpoint& member);
  // A middlebox in front of the member forgets all of its current TCP connections.
  void forget_flows(const Endpoint& member, VirtualUnknownFlow then);
  // It forgets each connection that has been idle for that long. Zero: never.
  void set_flow_timeout(const Endpoint& member, Duration idle, VirtualUnknownFlow then);
  // A proxy carries the member's TCP connections in both directions, so that their two sides see
  // different addresses. It may accept connections even if the process or its host is gone.
  void set_proxy(const Endpoint& member, VirtualProxy proxy);
  void set_proxy_state(const Endpoint& member, VirtualProxyState state);
  // The member's datagrams arrive from `outside`, as behind NAT or a UDP proxy. It receives what is
  // sent to either endpoint.
  void set_nat(const Endpoint& member, const Endpoint& outside);
  // Everything to and from the member takes 87 to 100 % of `one_way` longer, as on a congested
  // link.
  void set_delay(const Endpoint& member, Duration one_way);
  // The member's datagrams pass these links. Each counts 42 bytes more, for its headers.
  void set_bottlenecks(const Endpoint& member, const VirtualBottleneck& outgoing,
                       const VirtualBottleneck& incoming = {});

  // --- What happened
  // A hash over everything delivered so far, datagrams and streams: when, from whom, to whom, what.
  [[nodiscard]] std::uint64_t trace_hash() const;
  [[nodiscard]] const VirtualTally& tally() const;
  [[nodiscard]] VirtualKeptStreams kept_streams(const Endpoint& member) const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace gossipod::inline v0
