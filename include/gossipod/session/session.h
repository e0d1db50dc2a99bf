// Session: one node, whole but for its thread and its sockets: machine, envelope and open streams.
// Pure: time, nonces and scratch memory are passed in.
//
//   on_packet         datagram → label, key, CRC taken off → decompressed, compounds taken apart
//                     → machine, message by message
//   poll_packet       machine writes → compressed, CRC, key, label → datagram
//   on_stream_bytes   label, frame, compression taken off → machine, one whole message
//   poll_link         machine orders → compressed, frame, label → link
//
// For those who turn their own loop: see examples/own_loop.cc; or who have a machine of their own,
// such as a layer on top of swim::Node: see examples/own_machine.cc. Everybody else meets
// gossipod.h.
//
// Threads: one. Order of a turn: as for swim::Node.
#pragma once

#include <gossipod/config.h>
#include <gossipod/error.h>
#include <gossipod/export.h>
#include <gossipod/link.h>
#include <gossipod/loop.h>
#include <gossipod/observer.h>
#include <gossipod/stats.h>
#include <gossipod/swim/machine.h>
#include <gossipod/wire/message.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace gossipod::session {

// What the session wants of its link: Link's verbs, as values.
struct LinkOrder {
  enum class Kind : std::uint8_t { open, write, finish, close, reset, pause, resume };
  Kind kind = Kind::open;
  StreamId stream{};
  Peer peer{};          // open; borrowed until the next call
  SharedBytes bytes{};  // write
  bool keep = false;    // pause: for good, by Link::keep; only if the link has that
};

// Memory in which what is compressed or must survive a failed opening is unpacked. The nodes of a
// loop share one.
struct Scratch {
  std::vector<std::uint8_t> opened;
  std::vector<std::uint8_t> inflated;
  std::vector<std::uint8_t> packed;
  std::vector<wire::Message> ahead;  // of one packet
  std::vector<std::uint8_t> nonces;  // drawn for the packets of this turn
};

struct SessionContext {
  Entropy* entropy = nullptr;    // of nonces
  Scratch* scratch = nullptr;    // may be shared; null: an own one
  Observer* observer = nullptr;  // may be null
  Counters* counters = nullptr;
  bool link_secured = false;  // the link seals by itself: no encryption here
};

// The keys, changed between turns. The first key seals, any key opens: so keys can rotate without a
// moment when nobody understands anybody.
class Keys {
 public:
  virtual ~Keys() = default;
  virtual Result<void> add(Bytes key) = 0;     // 16, 24 or 32 bytes; known already: fine
  virtual Result<void> use(Bytes key) = 0;     // key_absent
  virtual Result<void> remove(Bytes key) = 0;  // key_absent, key_in_use (the first)
  [[nodiscard]] virtual std::vector<std::vector<std::uint8_t>> list() const = 0;  // primary first
  // There is none yet, and the first one would change at once what others understand of us, or we
  // of them: they do not have it.
  [[nodiscard]] virtual bool first_cuts_off() const { return false; }
  // How often the first has sealed here. Nonces are random: see SECURITY.md on when it is worn.
  [[nodiscard]] virtual std::uint64_t primary_seals() const = 0;
};

// unsupported: the keys of that configuration cannot be used here, because OpenSSL is set up
// without AES-GCM. To be asked before a session is made.
[[nodiscard]] GOSSIPOD_EXPORT Result<void> check_keys(const Config& config);

// What the machine is to be told about a stream.
struct StreamNews {
  enum class Kind : std::uint8_t { nothing, opened, message, closed };
  Kind kind = Kind::nothing;
  StreamId stream{};
  Endpoint from{};                               // message
  const wire::StreamMessage* message = nullptr;  // good until SessionCore::release()
  std::optional<Error> error{};                  // closed; none: it came to its end
};

// What a session does whatever its machine is. Only Session calls it.
class GOSSIPOD_EXPORT SessionCore {
 public:
  SessionCore(const Config& config, const SessionContext& context);
  SessionCore(SessionCore&&) noexcept;
  ~SessionCore();

  // --- A packet that came in: opened, then read until there are no more messages, then closed
  void open_packet(const RxDatagram& datagram);
  // The next few, good until the next call.
  [[nodiscard]] std::span<const wire::Message> next_messages();
  void close_packet(TimePoint now, const Arrival& arrival);

  // --- A packet that goes out: the machine writes into a part of the frame
  [[nodiscard]] MutableBytes packet_room(MutableBytes frame) const;
  [[nodiscard]] TxDatagram seal_packet(MutableBytes frame, const swim::Transmit& transmit);
  void end_packets();  // there are no more for now

  // --- Streams
  [[nodiscard]] StreamNews on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from);
  [[nodiscard]] StreamNews on_stream_opened(TimePoint now, StreamId stream);
  [[nodiscard]] StreamNews on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes);
  [[nodiscard]] StreamNews on_stream_written(TimePoint now, StreamId stream);
  [[nodiscard]] StreamNews on_stream_peer_finished(TimePoint now, StreamId stream);
  [[nodiscard]] StreamNews on_stream_closed(TimePoint now, StreamId stream, const Error* why);
  // Gives up one stream whose time is over; none: no more.
  [[nodiscard]] std::optional<StreamNews> expire_stream(TimePoint now);
  void release(StreamId stream);  // its message is done with
  [[nodiscard]] StreamNews make_room(TimePoint now);
  [[nodiscard]] StreamNews order(TimePoint now, const swim::StreamOrder& order);
  [[nodiscard]] std::optional<LinkOrder> poll_link();
  [[nodiscard]] TimePoint next_deadline() const;
  [[nodiscard]] std::size_t streams() const;
  [[nodiscard]] std::size_t unheard_streams() const;  // accepted, and their message is to come

  [[nodiscard]] Keys& keys();

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

template <swim::Machine M>
class Session {
 public:
  Session(const Config& config, const SessionContext& context, M machine)
      : machine_{std::make_unique<M>(std::move(machine))}, core_{config, context} {}

  // --- Inputs, from the link
  void on_packet(TimePoint now, const RxDatagram& datagram) {
    core_.open_packet(datagram);
    Arrival arrival = datagram.arrival;
    for (auto messages = core_.next_messages(); !messages.empty();
         messages = core_.next_messages()) {
      if constexpr (requires(M & machine) { machine.expect(messages); }) machine_->expect(messages);
      for (const wire::Message& message : messages) {
        machine_->on_message(now, arrival, message);
        arrival.piggyback = true;
      }
    }
    core_.close_packet(now, datagram.arrival);
  }
  void on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) {
    tell(now, core_.on_stream_accepted(now, stream, from));
  }
  void on_stream_opened(TimePoint now, StreamId stream) {
    tell(now, core_.on_stream_opened(now, stream));
  }
  void on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) {
    tell(now, core_.on_stream_bytes(now, stream, bytes));
  }
  void on_stream_written(TimePoint now, StreamId stream) {
    tell(now, core_.on_stream_written(now, stream));
  }
  void on_stream_peer_finished(TimePoint now, StreamId stream) {
    tell(now, core_.on_stream_peer_finished(now, stream));
  }
  // on_stream_closed follows. A machine that does not care need not have it.
  void on_stream_refused(TimePoint now, StreamId stream) {
    if constexpr (requires(M & machine) { machine.on_stream_refused(now, stream); }) {
      machine_->on_stream_refused(now, stream);
    }
  }
  void on_stream_closed(TimePoint now, StreamId stream, const Error* why) {
    tell(now, core_.on_stream_closed(now, stream, why));
  }
  // Somebody waits to be accepted, and there is no descriptor left: who keeps us waiting goes.
  void make_room(TimePoint now) { tell(now, core_.make_room(now)); }
  void on_deadline(TimePoint now) {
    while (const auto news = core_.expire_stream(now)) tell(now, *news);
    if (machine_->next_deadline() <= now) machine_->on_deadline(now);
  }

  // --- Outputs
  // One packet, ready to send, written somewhere into `frame` (at least Config::packet_bytes plus
  // limits::headroom and limits::tailroom).
  std::optional<TxDatagram> poll_packet(TimePoint now, MutableBytes frame) {
    const std::optional<swim::Transmit> transmit =
        machine_->poll_transmit(now, core_.packet_room(frame));
    may_combine_ = transmit && transmit->may_combine;
    if (transmit) return core_.seal_packet(frame, *transmit);
    core_.end_packets();
    return std::nullopt;
  }
  // Transmit::may_combine of the last packet.
  [[nodiscard]] bool may_combine() const { return may_combine_; }
  // The machine may learn from its own orders that a stream is over, and then want to send
  // something or tell an event: poll packets again after orders, and events last.
  std::optional<LinkOrder> poll_link(TimePoint now) {
    while (true) {
      if (std::optional<LinkOrder> order = core_.poll_link()) return order;
      tell_unheard();
      const std::optional<swim::StreamOrder> wanted = machine_->poll_stream();
      if (!wanted) return std::nullopt;
      tell(now, core_.order(now, *wanted));
    }
  }
  std::optional<typename M::Event> poll_event() { return machine_->poll_event(); }
  [[nodiscard]] TimePoint next_deadline() const {
    return std::min(std::as_const(*machine_).next_deadline(), core_.next_deadline());
  }

  [[nodiscard]] M& machine() { return *machine_; }
  [[nodiscard]] const M& machine() const { return *machine_; }
  [[nodiscard]] Keys& keys() { return core_.keys(); }
  [[nodiscard]] std::size_t streams() const { return core_.streams(); }

 private:
  void tell_unheard() {
    if constexpr (requires(M & machine) { machine.expect_streams(std::size_t{}); }) {
      machine_->expect_streams(core_.unheard_streams());
    }
  }

  void tell(TimePoint now, const StreamNews& news) {
    tell_unheard();
    switch (news.kind) {
      case StreamNews::Kind::nothing:
        break;
      case StreamNews::Kind::opened:
        machine_->on_stream_opened(now, news.stream);
        break;
      case StreamNews::Kind::message:
        machine_->on_stream_message(now, news.stream, news.from, *news.message);
        core_.release(news.stream);
        break;
      case StreamNews::Kind::closed:
        machine_->on_stream_closed(now, news.stream, news.error ? &*news.error : nullptr);
        break;
    }
  }

  std::unique_ptr<M> machine_;  // stays where it is when the session moves
  SessionCore core_;
  bool may_combine_ = false;
};

extern template class GOSSIPOD_EXPORT Session<swim::Node>;

}  // namespace gossipod::session
