// A program that turns sessions and the machine of the release by itself. Written against its
// headers: what is here stays as it is.
#include <gossipod/limits.h>
#include <gossipod/session/session.h>
#include <gossipod/swim/machine.h>
#include <gossipod/swim/node.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace {

using namespace gossipod;
using namespace std::chrono_literals;
using swim::Event;

static_assert(swim::Machine<swim::Node>);

class OwnNode final : public Sink {
 public:
  OwnNode(VirtualLoop& loop, std::string_view name, std::string_view address)
      : pool{std::make_shared<swim::IdentityPool>(7, std::size_t{1} << 20)}, loop_{loop} {
    Config config = *ConfigBuilder{}
                         .with_name(name)
                         .with_bind(address)
                         .with_network_type(NetworkType::local)
                         .build();
    config.keys = {std::vector<std::uint8_t>(16, 1)};
    link_ = *loop.attach({.bind = config.bind}, *this);
    frame_.resize(config.packet_bytes + limits::headroom + limits::tailroom);
    const swim::NodeContext node{.seed = 3,
                                 .local = link_->local(),
                                 .sends_from_local = link_->sends_from_local(),
                                 .incarnation = Incarnation{1},
                                 .pool = pool,
                                 .delegate = nullptr,
                                 .observer = nullptr,
                                 .counters = &counters};
    const session::SessionContext around{.entropy = &loop.entropy(),
                                         .scratch = &scratch_,
                                         .observer = nullptr,
                                         .counters = &counters,
                                         .link_secured = link_->secured()};
    session.emplace(config, around, swim::Node{config, node, loop.now()});
    loop.reschedule(*this);
  }
  template <class Ask>
  Event ask(Ask ask) {
    const swim::OperationId operation = ++asked_;
    ask(session->machine(), loop_.now(), operation);
    due_ = true;
    loop_.reschedule(*this);
    loop_.run_for(10s);
    const auto found = done.find(operation);
    EXPECT_NE(found, done.end()) << operation;
    return found == done.end() ? Event{} : found->second;
  }
  [[nodiscard]] Peer peer() const { return {.endpoint = link_->local(), .name = {}}; }

  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override {
    for (const RxDatagram& datagram : batch) {
      EXPECT_FALSE(datagram.truncated);
      EXPECT_LE(datagram.arrival.at, now);
      EXPECT_FALSE(datagram.arrival.piggyback);
      session->on_packet(now, datagram);
    }
  }
  void on_stream_accepted(TimePoint now, StreamId id, const Endpoint& from) noexcept override {
    session->on_stream_accepted(now, id, from);
  }
  void on_stream_opened(TimePoint now, StreamId id) noexcept override {
    session->on_stream_opened(now, id);
  }
  void on_stream_bytes(TimePoint now, StreamId id, Bytes bytes) noexcept override {
    session->on_stream_bytes(now, id, bytes);
  }
  void on_stream_written(TimePoint now, StreamId id) noexcept override {
    session->on_stream_written(now, id);
  }
  void on_stream_peer_finished(TimePoint now, StreamId id) noexcept override {
    session->on_stream_peer_finished(now, id);
  }
  void on_stream_closed(TimePoint now, StreamId id, const Error* why) noexcept override {
    session->on_stream_closed(now, id, why);
  }
  void on_trouble(Trouble trouble, std::uint64_t times) noexcept override {
    switch (trouble) {
      case Trouble::packet_not_sent:
      case Trouble::receive_stalled:
      case Trouble::receive_failed:
      case Trouble::stream_stalled:
      case Trouble::stream_cut_off:
      case Trouble::accept_paused:
      case Trouble::completions_overflowed:
      case Trouble::wait_refused:
        troubles_ += times;
    }
  }
  void on_turn(TimePoint now, bool drained) noexcept override {
    due_ = false;
    if (drained && session->next_deadline() <= now) session->on_deadline(now);
    for (bool more = true; more;) {
      while (const std::optional<TxDatagram> packet = session->poll_packet(now, frame_)) {
        link_->send({&*packet, 1});
      }
      more = false;
      for (; auto order = session->poll_link(now); more = true) carry_out(*order);
    }
    while (std::optional<Event> event = session->poll_event()) {
      if (event->kind == Event::Kind::done || event->kind == Event::Kind::pong) {
        done[event->operation] = *event;
      }
      if (event->kind == Event::Kind::message) heard.emplace_back(as_text(event->payload));
      if (event->who) names.emplace_back(event->who->name());
    }
    session->machine().check_invariants();
  }
  [[nodiscard]] TimePoint next_deadline() const noexcept override {
    return due_ ? TimePoint{} : session ? session->next_deadline() : never;
  }

  std::shared_ptr<swim::IdentityPool> pool;
  Counters counters;
  std::optional<session::Session<swim::Node>> session;
  std::map<swim::OperationId, Event> done;
  std::vector<std::string> heard, names;

 private:
  void carry_out(session::LinkOrder& order) {
    using Kind = session::LinkOrder::Kind;
    switch (order.kind) {
      case Kind::open:
        return link_->open(order.stream, order.peer);
      case Kind::write:
        return link_->write(order.stream, std::move(order.bytes));
      case Kind::finish:
        return link_->finish(order.stream);
      case Kind::close:
        return link_->close(order.stream);
      case Kind::reset:
        return link_->reset(order.stream);
      case Kind::pause:
      case Kind::resume:
        return link_->pause(order.stream, order.kind == Kind::pause);
    }
  }

  VirtualLoop& loop_;
  session::Scratch scratch_;
  std::vector<std::uint8_t> frame_;
  std::unique_ptr<Link> link_;
  swim::OperationId asked_ = 0;
  std::uint64_t troubles_ = 0;
  bool due_ = true;
};

TEST(Machine, turned_by_hand) {
  VirtualLoop loop;
  OwnNode anna{loop, "anna", "10.0.0.1:7946"};
  OwnNode bert{loop, "bert", "10.0.0.2:7946"};
  const Peer to = anna.peer();
  using Node = swim::Node;
  const auto fine = [&](auto ask) {
    const Event event = bert.ask(ask);
    EXPECT_FALSE(event.error) << to_string(*event.error);
    return event;
  };
  fine([&](Node& node, TimePoint now, auto id) { node.join(now, id, to); });
  fine([&](Node& node, TimePoint now, auto id) { node.set_metadata(now, id, "meta"); });
  fine([&](Node& node, TimePoint now, auto id) { node.send(now, id, to, as_bytes("a")); });
  fine([&](Node& node, TimePoint now, auto id) { node.send_reliable(now, id, to, as_bytes("b")); });
  fine([&](Node& node, TimePoint now, auto id) { node.broadcast(now, id, as_bytes("c")); });
  const Event pong = fine([&](Node& node, TimePoint now, auto id) { node.ping(now, id, "anna"); });
  EXPECT_GE(pong.round_trip, 0s);
  EXPECT_EQ(anna.heard, (std::vector<std::string>{"a", "b", "c"}));

  Node& machine = anna.session->machine();
  const std::optional<MemberIndex> index = machine.find("bert");
  ASSERT_TRUE(index);
  const swim::MemberView view = machine.member(*index);
  EXPECT_EQ(view.identity->name(), "bert");
  EXPECT_EQ(as_text(view.identity->metadata()), "meta");
  EXPECT_EQ(view.identity->endpoint(), bert.peer().endpoint);
  EXPECT_EQ(view.identity->address().size(), 4u);
  EXPECT_TRUE(view.identity->knows_versions());
  EXPECT_EQ(view.identity->name_hash(), anna.pool->hash("bert"));
  EXPECT_EQ(view.state, MemberState::alive);
  EXPECT_GT(view.incarnation, Incarnation{0});
  EXPECT_LE(view.changed, loop.now());
  EXPECT_LT(machine.self().value(), machine.slots());
  EXPECT_TRUE(machine.poll_changed_page());
  machine.expect({});
  machine.expect_streams(0);
  Stats stats;
  machine.fill(stats);
  EXPECT_EQ(stats.members_alive, 2u);
  EXPECT_EQ(std::as_const(*anna.session).machine().slots(), machine.slots());
  EXPECT_EQ(anna.session->streams(), 0u);

  session::Keys& keys = anna.session->keys();
  const std::vector<std::uint8_t> key(16, 2), old = keys.list().at(0);
  EXPECT_GT(keys.primary_seals(), 0u);
  EXPECT_TRUE(keys.add(key));
  EXPECT_TRUE(keys.use(key));
  EXPECT_TRUE(keys.remove(key).error().code == Errc::key_in_use);
  EXPECT_TRUE(keys.use(old));

  fine([&](Node& node, TimePoint now, auto id) { node.remove(now, id, "anna"); });
  fine([&](Node& node, TimePoint now, auto id) { node.leave(now, id); });
}

TEST(Machine, enumerators) {
  using Kind = Event::Kind;
  Event event;
  for (const Kind kind :
       {Kind::join, Kind::leave, Kind::dead, Kind::suspect, Kind::alive, Kind::update,
        Kind::refuted, Kind::conflict, Kind::message, Kind::done, Kind::pong}) {
    event.kind = kind;
  }
  EXPECT_FALSE(event.who || event.other || event.accuser || event.reliable);
  EXPECT_EQ(event.cause, Cause::unknown);
  EXPECT_EQ(event.confirmations, 0u);
  EXPECT_EQ(event.incarnation, Incarnation{0});
  EXPECT_EQ(event.from, Endpoint{});

  using Order = swim::StreamOrder;
  Order order{.kind = Order::Kind::open, .stream = {}, .peer = {}, .deadline = {}, .bytes = {}};
  for (const auto kind : {Order::Kind::write, Order::Kind::finish, Order::Kind::reset}) {
    order.kind = kind;
  }
  const swim::Transmit transmit{.to = {}, .bytes = 1, .wants_crc = true};
  EXPECT_TRUE(transmit.wants_crc);
}

// Without a session: messages in, bytes and orders out.
TEST(Machine, alone) {
  const Config config = *ConfigBuilder{}.with_name("anna").build();
  Counters counters;
  swim::NodeContext context;
  context.local = *Endpoint::from_ip("10.0.0.1", 7946);
  context.pool = std::make_shared<swim::IdentityPool>(1);
  context.counters = &counters;
  const TimePoint now{Duration{1s}};
  swim::Node node{config, context, now};
  const Arrival arrival{.from = *Endpoint::from_ip("10.0.0.2", 7946), .at = now};
  node.on_message(now, arrival, wire::Ping{.sequence = SequenceNumber{5}, .node = "anna"});
  std::vector<std::uint8_t> packet(config.packet_bytes);
  const std::optional<swim::Transmit> ack = node.poll_transmit(now, packet);
  ASSERT_TRUE(ack);
  EXPECT_EQ(ack->to.endpoint, arrival.from);
  EXPECT_GT(ack->bytes, 0u);

  const StreamId stream{StreamId::incoming_bit};
  node.on_stream_message(now, stream, arrival.from, wire::Ping{.node = "anna"});
  const std::optional<swim::StreamOrder> answer = node.poll_stream();
  ASSERT_TRUE(answer);
  EXPECT_EQ(answer->kind, swim::StreamOrder::Kind::write);
  EXPECT_EQ(answer->bytes->at(0), static_cast<std::uint8_t>(wire::Type::ack));

  node.join(now, 1, {.endpoint = arrival.from, .name = "bert"});
  std::optional<swim::StreamOrder> open;
  while ((open = node.poll_stream()) && open->kind != swim::StreamOrder::Kind::open) {
  }
  ASSERT_TRUE(open);
  EXPECT_GT(open->deadline, now);
  node.on_stream_opened(now, open->stream);
  const Error why{.code = Errc::connection_failed, .field = "", .detail = "gone"};
  node.on_stream_closed(now, open->stream, &why);
  std::optional<Event> event;
  while ((event = node.poll_event()) && event->kind != Event::Kind::done) {
  }
  ASSERT_TRUE(event);
  EXPECT_EQ(event->error->detail, "gone");
  node.on_deadline(node.next_deadline());
}

struct Borrower final : swim::Returnable {
  explicit Borrower(swim::IdentityRef held) : who{std::move(held)} {}
  swim::IdentityRef who;
};

TEST(Machine, identities_are_shared) {
  swim::IdentityPool pool{1};
  const Endpoint endpoint = *Endpoint::from_ip("10.0.0.1", 7946);
  const swim::IdentityFields fields{.name = "anna",
                                    .address = endpoint.address(),
                                    .port = endpoint.port,
                                    .metadata = as_bytes("meta"),
                                    .versions = {}};
  swim::IdentityRef first = pool.intern(fields);
  const swim::IdentityRef again = swim::IdentityRef::to(*first);
  EXPECT_EQ(first, pool.intern(fields));
  EXPECT_EQ(first.get(), &*again);
  EXPECT_EQ(pool.size(), 1u);
  EXPECT_GT(pool.bytes(), 0u);
  EXPECT_FALSE(pool.full());
  pool.give_back(std::make_unique<Borrower>(std::move(first)));
  pool.collect();
  EXPECT_TRUE(again);
}

}  // namespace

// An implementation of Keys needs only the functions that it needed in 660ec10.
struct OwnKeys : gossipod::session::Keys {
  gossipod::Result<void> add(gossipod::Bytes) override { return {}; }
  gossipod::Result<void> use(gossipod::Bytes) override { return {}; }
  gossipod::Result<void> remove(gossipod::Bytes) override { return {}; }
  std::vector<std::vector<std::uint8_t>> list() const override { return {}; }
  std::uint64_t primary_seals() const override { return 0; }
};
static_assert(!std::is_abstract_v<OwnKeys>);
