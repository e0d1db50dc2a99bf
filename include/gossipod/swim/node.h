// swim::Node: one member's view of the protocol. SWIM with all of Lifeguard, memberlist's wire.
//
// A machine, not a process: `on_*` tells it what happened and when, `poll_*` asks what it wants
// done, `next_deadline` says when to come back. It does no I/O, reads no clock, rolls no dice but
// those it was given, and holds no thread. Deterministic: the same arguments, calls and delegate's
// answers give the same outputs, byte for byte.
//
// Order of a turn: all inputs; on_deadline if it has come; then poll each output until it is empty.
// `now` never goes back. Threads: one. In the steady state (no change, between push-pulls) nothing
// is allocated.
#pragma once

#include <gossipod/cause.h>
#include <gossipod/config.h>
#include <gossipod/export.h>
#include <gossipod/link.h>
#include <gossipod/observer.h>
#include <gossipod/stats.h>
#include <gossipod/swim/delegate.h>
#include <gossipod/swim/identity.h>
#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace gossipod::swim {

// What is believed of one member; borrowed until the next input.
struct MemberView {
  const Identity* identity = nullptr;  // null: an empty place
  Incarnation incarnation;
  MemberState state = MemberState::alive;
  TimePoint changed;
};

class GOSSIPOD_EXPORT Node {
 public:
  using Event = swim::Event;

  // Alive, alone, with a first event: our own join.
  Node(const Config& config, const NodeContext& context, TimePoint now);
  Node(Node&&) noexcept;
  ~Node();

  // These messages are about to come, in this order: what they are about is fetched into the
  // processor's cache, all at once. Changes nothing, and need not be called.
  void expect(std::span<const wire::Message> messages) const;

  // So many streams were accepted that have not said yet what they want: it may be the same as what
  // another wanted, and is then answered together with it. Need not be called.
  void expect_streams(std::size_t unheard);

  // --- Inputs: what happened
  void on_message(TimePoint now, const Arrival& arrival, const wire::Message& message);
  void on_stream_opened(TimePoint now, StreamId stream);
  void on_stream_message(TimePoint now, StreamId stream, const Endpoint& from,
                         const wire::StreamMessage& message);
  // The host at the other end is there, and nobody listens: on_stream_closed follows.
  void on_stream_refused(TimePoint now, StreamId stream);
  // Ended, or failed: no order about it follows.
  void on_stream_closed(TimePoint now, StreamId stream, const Error* why);
  void on_deadline(TimePoint now);  // told late, it accuses nobody for that
  // The wall clock is so far ahead of `now`; to be told again when it was set. Members take turns
  // by it, see Config::staggered_probes; who is never told asks in an order of its own.
  void on_wall_clock(Duration ahead);
  // Where seeds lead that are no addresses (host names, lists) has been looked up: to these, and no
  // longer to others. From then on poll_seeds says when to do so again.
  void on_seeds(TimePoint now, std::span<const Endpoint> all);

  // --- Inputs: what the application wants. Each ends in one event `done` of that operation
  void join(TimePoint now, OperationId operation, const Peer& seed);
  void leave(TimePoint now, OperationId operation);
  // The same as a death, which `by` tells: any name but ours.
  void fail(TimePoint now, OperationId operation, std::string_view by);
  void set_metadata(TimePoint now, OperationId operation, std::string_view metadata);
  // We are reached there from now on. Others see us leave and come back; done when they were told.
  void move(TimePoint now, OperationId operation, const Endpoint& to);
  void send(TimePoint now, OperationId operation, const Peer& to, Bytes payload);
  void send_reliable(TimePoint now, OperationId operation, const Peer& to, Bytes payload);
  void broadcast(TimePoint now, OperationId operation, Bytes payload);
  void ping(TimePoint now, OperationId operation, std::string_view name);
  void ping_at(TimePoint now, OperationId operation, const Peer& peer);
  // Like ping(), but also over TCP.
  void probe(TimePoint now, OperationId operation, std::string_view name);
  // Forgets a member as if it had said goodbye; one that is dead is not looked for any more. Serf:
  // force-leave
  void remove(TimePoint now, OperationId operation, std::string_view name);

  // Why a leave is not done, such as the member that lacks messages. Empty if it only waits for
  // gossip. Valid until the next input.
  [[nodiscard]] std::string_view leave_obstacle() const;
  // True if the cluster has rejected this node because a live member has its name. A leave is then
  // not announced, because the cluster would apply it to that member.
  [[nodiscard]] bool name_is_taken() const;

  // The same as broadcast(), with the outcome as the result. Errors: too_large, busy.
  Result<void> try_broadcast(TimePoint now, Bytes payload);

  // --- For a driver that admits messages on other threads
  // Messages of so many bytes, each counted with multicast_message_overhead more, would not be
  // `busy` now.
  [[nodiscard]] std::size_t multicast_credit(TimePoint now);
  // Sends a message that was admitted against that credit, and is not too large.
  void broadcast_admitted(TimePoint now, TimePoint admitted_at, Bytes payload);
  // The application reads messages more slowly than they arrive. For a moment, acks are delayed.
  void slow_down_senders(TimePoint now);

  // --- Multicast for a layer that gossips its own messages, such as Serf's
  [[nodiscard]] bool uses_multicast() const;  // false without Config::eager_gossip
  // Delivers a user message once to each member that implements multicast. Errors: too_large, busy,
  // unsupported.
  Result<void> multicast(TimePoint now, Bytes payload, const MulticastOptions& options);
  // For a layer whose leave has several steps. As during leave(), multicast is `busy` from
  // `refuse_from` until end_draining(). The calls nest, and the earliest time counts.
  void begin_draining(TimePoint refuse_from);
  void end_draining();
  // Takes another member's copy as if multicast had brought it, and passes it on if necessary.
  void on_gossip_copy(TimePoint now, const GossipCopy& copy);
  // Asks the origin about the message with that GossipCopy::id. Returns false if multicast has
  // already delivered or dropped it.
  bool ask_for_message(TimePoint now, Bytes id);
  // True if a member has not responded to multicast in time.
  [[nodiscard]] bool needs_gossip() const;
  // The live members that have not responded to multicast yet. Valid until the next input.
  [[nodiscard]] std::vector<const Identity*> members_without_multicast() const;

  // --- For a layer
  // The first `count` other live members, in table order. Valid until the next input.
  [[nodiscard]] std::vector<const Identity*> live_peers(std::size_t count = SIZE_MAX) const;
  // Up to `count` other live members that pass the filter, at random. Valid until the next input.
  [[nodiscard]] std::vector<const Identity*> choose_peers(
      std::size_t count, const std::function<bool(const Identity&)>& filter);

  // --- Replicated state, like the same functions of Gossipod
  Result<Stamp> update_state(TimePoint now, const StateBatch& batch);
  void sync_state(TimePoint now, OperationId operation);
  [[nodiscard]] std::optional<State> state(std::string_view member) const;
  // An output: with Config::state it must be polled until it is empty, like poll_event().
  [[nodiscard]] std::optional<StateUpdate> poll_state_update();

  // Whom to try again like a member that has failed, and whom not. Nobody else hears of it.
  void look_for(TimePoint now, const Peer& lost);
  void stop_looking_for(std::string_view name);
  // Exchanges the full state with a live member now, unless periodic push-pulls are off.
  void push_pull_with(TimePoint now, std::string_view name);

  // --- Outputs: what to do next

  // Writes one message, type byte first and plain, into `out` with as much gossip as fits.
  std::optional<Transmit> poll_transmit(TimePoint now, MutableBytes out);
  std::optional<StreamOrder> poll_stream();
  std::optional<Event> poll_event();
  [[nodiscard]] bool poll_seeds();  // true: look up where they lead now, then tell on_seeds
  [[nodiscard]] TimePoint next_deadline() const;  // `never` when there is none

  // --- Looking in
  [[nodiscard]] MemberIndex self() const;
  [[nodiscard]] std::size_t max_broadcast_bytes() const;  // the most that broadcast() accepts
  [[nodiscard]] std::size_t max_datagram_bytes() const;   // the most that send() accepts
  [[nodiscard]] std::size_t live_members() const;         // including this node
  [[nodiscard]] std::size_t slots() const;  // indices below this are places, some of them empty
  [[nodiscard]] MemberView member(MemberIndex index) const;
  [[nodiscard]] std::optional<MemberIndex> find(std::string_view name) const;
  // True while the cluster knows this node's name at another address.
  [[nodiscard]] bool name_in_use() const;
  // Pages of 64 places in which something changed since it was last asked; none: no more.
  [[nodiscard]] std::optional<std::size_t> poll_changed_page();
  void fill(Stats& stats) const;  // the gauges
  void check_invariants() const;  // for tests and the simulator, after each step; costly

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace gossipod::swim
