// Exchanges: the streams that this node opens. Each carries one request and at most one reply, and
// has an owner that writes the first and reads the second.
//
// Threads: not thread-safe.
#pragma once

#include <list>
#include <memory>
#include <optional>
#include <utility>
#include "swim/health/observations.h"
#include "swim/members/node_view.h"
#include "swim/members/reconnect.h"
#include "wire/codec.h"

namespace gossipod::swim {

class StreamOwner;

struct Exchange {
  StreamOwner* owner = nullptr;
  IdentityRef peer{};  // if known
  Endpoint to = peer ? peer->endpoint() : Endpoint{};
  SequenceNumber sequence{};     // if the request is a ping
  std::uint64_t owner_data = 0;  // any value that the owner needs in its callbacks
  bool peer_down = false;        // no reply is expected; see StreamOrder
  StreamId stream{};
  bool refused = false;  // nobody listens there
};

// Callbacks may open and cancel streams. on_reply() and on_closed() each end the exchange.
class StreamOwner {
 public:
  // Writes the request.
  virtual void on_opened(const Exchange& exchange) = 0;
  // Must finish or keep the stream.
  virtual void on_reply(TimePoint now, const Exchange& exchange,
                        const wire::StreamMessage& reply) = 0;
  // `why` is null if the peer has closed the stream in order.
  virtual void on_closed(TimePoint now, const Exchange& exchange, const Error* why) = 0;

 protected:
  ~StreamOwner() = default;
};

[[nodiscard]] Error unexpected_reply(const wire::StreamMessage& reply);
[[nodiscard]] Error missing_reply(const Error* why);  // as passed to on_closed()

struct ExchangesParts : NodeView {
  const Reconnect& reconnect_;
  History& history_;
};

class Exchanges : private ExchangesParts {
 public:
  explicit Exchanges(const ExchangesParts& parts) : ExchangesParts{parts} {}

  // A slow member gets two of its round trips beyond the deadline.
  StreamId open(TimePoint deadline, Exchange exchange);
  // The result stays valid until that exchange ends.
  [[nodiscard]] Exchange* find(StreamId stream);
  // Ends an exchange without notifying its owner.
  std::optional<Exchange> take(StreamId stream);
  // True if the member at that address is known to be suspect, dead or left.
  [[nodiscard]] bool is_down(const Endpoint& endpoint) const;

  // --- For owners whose request is a ping
  [[nodiscard]] wire::Ping ping_for(const Exchange& exchange) const;
  // Returns null unless the reply is the ack of that ping. Records the peer's uptime.
  const wire::Ack* read_ack(TimePoint now, const Exchange& exchange,
                            const wire::StreamMessage& reply);

  // --- Orders for the link, also about incoming streams
  void write(StreamId stream, SharedBytes bytes) {
    order(StreamOrder::Kind::write, stream, std::move(bytes));
  }
  template <class Message>
  void send(StreamId stream, const Message& message) {
    write(stream, std::make_shared<const LargeBytes>(wire::encoded_bytes(message)));
  }
  void finish(StreamId stream) { order(StreamOrder::Kind::finish, stream); }
  void keep(StreamId stream) { order(StreamOrder::Kind::keep, stream); }
  // The exchange continues after its reply, until the stream closes.
  void keep(const Exchange& exchange) { keep(running_.emplace_back(exchange).stream); }
  void reset(StreamId stream) { order(StreamOrder::Kind::reset, stream); }
  [[nodiscard]] std::optional<StreamOrder> poll();

 private:
  struct Ordered {
    StreamOrder order;
    IdentityRef peer;  // whose name the order borrows
  };

  void order(StreamOrder::Kind kind, StreamId stream, SharedBytes bytes = {});

  Fifo<Ordered, 0> orders_;
  Ordered polled_;
  std::list<Exchange> running_;
  std::uint32_t next_stream_ = 0;
};

[[nodiscard]] std::optional<Duration> uptime_of(const wire::Ack& ack);

}  // namespace gossipod::swim
