// Exchanges: the streams we opened, and what each is for: comparing everything, a user's message,
// or a ping whose datagram went unanswered. One stream serves one exchange.
//
// Reliable messages to one peer go out one after another, in the order in which they were sent. So
// a stalled peer takes one connection, and its backlog takes only a share of the memory. Threads:
// none.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>
#include <list>
#include <map>
#include <memory>
#include <optional>

#include "base/spare_buffers.h"
#include "swim/common/context.h"
#include "swim/common/fifo.h"
#include "swim/members/member_table.h"
#include "swim/members/reconnect.h"

namespace gossipod::swim {

struct Exchange {
  enum class Kind : std::uint8_t { push_pull, user, ping, state };  // state: see Replicator
  Kind kind = Kind::push_pull;
  StreamId stream{};
  Endpoint to{};
  IdentityRef peer{};  // if known
  OperationId operation = 0;
  bool join = false;         // push-pull
  bool again = false;        // push-pull: asked because of a burst of joins
  bool incremental = false;  // push-pull: asks only for the members added since the last one
  bool brief = false;        // push-pull: of others we say what we believe of the peer only
  bool is_repeat = false;    // push-pull: see PushPull::repeat_of
  std::optional<Incarnation> accuses_at{};  // brief push-pull: instead, that it is suspected
  std::uint32_t tries = 0;                  // push-pull: so often it was asked in vain
  TimePoint since{};                        // push-pull: when it was asked first
  SequenceNumber sequence{};                // ping
  std::uint64_t session = 0;                // ping: wire::Ping::session
  enum class Asks : std::uint8_t {
    probe,     // see Probes
    relay,     // for somebody else
    greeting,  // if that is who answers, we compare everything
    bond,      // whether it keeps the stream, see Bonds
    support,   // whether it has multicast, see SupportCheck
  };
  Asks asks = Asks::probe;      // ping
  bool peer_down = false;       // when the stream was opened; see StreamOrder
  bool refused = false;         // nobody listens there
  bool closed_by_peer = false;  // in order, not by a reset or a timeout

  std::shared_ptr<LargeBytes> message{};  // user
  bool announces_next = false;            // user: carries the name for the message behind it
};

class Exchanges {
 public:
  Exchanges(Context& context, const MemberTable& table, const Reconnect& reconnect)
      : context_{context}, table_{table}, reconnect_{reconnect} {}

  StreamId open(TimePoint deadline, Exchange exchange);
  StreamId ping(TimePoint deadline, const IdentityRef& whom, SequenceNumber sequence,
                Exchange::Asks asks, std::uint64_t session = 0);
  // True if the member at that address is known to be suspect, dead or left.
  [[nodiscard]] bool is_down(const Endpoint& endpoint) const;
  // A buffer of that size for a user message, with unspecified contents.
  [[nodiscard]] LargeBytes buffer(std::size_t size);
  // Fails with `busy` unless a user message of that size may be queued.
  [[nodiscard]] Result<void> check_room(const Endpoint& to, std::size_t size) const;
  void send_user(TimePoint now, Exchange exchange);
  // Fails the user message directly behind `failed`.
  void fail_next(const Exchange& failed, const Error& why);
  // Fails the user messages to the same member that wait behind `failed`.
  void fail_waiting(const Exchange& failed, const Error& why);
  // The result stays valid until that exchange ends.
  [[nodiscard]] Exchange* find(StreamId stream);
  // It is over; the next message to the same peer may go.
  void end(TimePoint now, StreamId stream);

  void write(StreamId stream, SharedBytes bytes);
  void finish(StreamId stream) { order(StreamOrder::Kind::finish, stream); }
  void keep(StreamId stream) { order(StreamOrder::Kind::keep, stream); }
  void reset(StreamId stream) { order(StreamOrder::Kind::reset, stream); }
  [[nodiscard]] std::optional<StreamOrder> poll();

  [[nodiscard]] TimePoint next_deadline() const { return spares_.next_deadline(); }
  void on_deadline(TimePoint now) { spares_.on_deadline(now); }

 private:
  void order(StreamOrder::Kind kind, StreamId stream);

  struct Ordered {
    StreamOrder order;
    IdentityRef peer;  // whose name the order borrows
  };
  // The user messages to one peer. It exists while one of them is running.
  struct Backlog {
    std::list<Exchange> waiting;
    std::size_t bytes = 0;  // includes the running one
  };
  void release(Backlog& backlog, const Exchange& exchange);

  Context& context_;
  const MemberTable& table_;
  const Reconnect& reconnect_;
  Fifo<Ordered, 0> orders_;
  Ordered polled_;
  std::list<Exchange> running_;
  std::map<Endpoint, Backlog> backlogs_;
  std::size_t user_bytes_ = 0;  // of all backlogs
  SpareBuffers spares_;
  std::uint32_t next_stream_ = 0;
};

}  // namespace gossipod::swim
