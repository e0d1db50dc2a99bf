// VirtualStreams: the connections of the virtual network, as a kernel's TCP keeps them: bytes in
// order, a window that a slow reader closes, half closes, resets, and repetition while a path is
// cut.
//
// A connection has two sides; side 0 opened it. What one side sends travels in segments; a segment
// never overtakes another of its direction. A side that was closed by its link goes on alone for a
// while: it sends what was written, throws away what comes, and is reset if the other side does not
// finish in time.
//
// Middleboxes, lost hosts and TCP keepalive are in virtual_flow.cc.
//
// Threads: one. Small allocations per connection; none while there are none.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/link.h>
#include <gossipod/time.h>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>

#include "base/slots.h"
#include "runtime/virtual/virtual_network.h"

namespace gossipod::runtime {

class VirtualStreams {
 public:
  explicit VirtualStreams(VirtualNetwork& network) : network_{network} {}

  // --- Link's verbs. Of a stream that is gone they are ignored.
  void open(LinkRef link, StreamId stream, const Endpoint& to);
  void write(LinkRef link, StreamId stream, SharedBytes bytes);
  void finish(LinkRef link, StreamId stream);
  void close(LinkRef link, StreamId stream);
  void reset(LinkRef link, StreamId stream);
  void pause(LinkRef link, StreamId stream, bool paused);
  void keep(LinkRef link, StreamId stream);
  void keep_alive(LinkRef link, StreamId stream);
  [[nodiscard]] std::optional<StreamEnds> ends(LinkRef link, StreamId stream);
  void abandon_all(LinkRef link);  // the link is gone

  // --- Faults, and their effect
  void lose_all(const Endpoint& host);  // without notifying the peers
  void forget_flows(const Endpoint& host, VirtualUnknownFlow then);
  void close_flows(const Endpoint& host);  // its proxy closes both sides of each connection
  [[nodiscard]] VirtualKeptStreams kept_streams(const Endpoint& host);

  // --- From the network
  void arrive(std::uint32_t segment);
  void retry(EndRef end);
  void linger_is_over(EndRef end);
  void keepalive(EndRef ref);
  // Tells the link's sink what there is to tell.
  void deliver(LinkRef link);

 private:
  enum class What : std::uint8_t { connect, accept, refuse, data, finish, reset };
  enum class Fate : std::uint8_t { passes, dropped, rejected };
  struct Segment {
    What what = What::data;
    EndRef to;
    SharedBytes bytes;
    std::size_t offset = 0;
    std::size_t size = 0;
  };

  struct End {
    Endpoint endpoint;
    LinkRef link;
    StreamId stream;
    bool attached = false;   // its link is still told of it
    bool connected = false;  // may send
    bool over = false;       // sends and takes nothing any more

    bool accepted = false;  // to be told
    bool opened = false;    // to be told
    bool written = false;   // to be told
    std::optional<Error> broken;
    bool refused = false;   // so it broke
    bool eventful = false;  // is in its link's list

    std::deque<SharedBytes> unsent;
    std::size_t unsent_offset = 0;  // in the first
    std::size_t in_flight = 0;      // bytes sent and not yet taken by the other side's sink
    bool finish_wanted = false;
    bool finish_sent = false;
    TimePoint last_arrival = TimePoint::min();  // of what it sent
    std::deque<Segment> parked;                 // not sent: the path is cut
    Duration back_off{};

    std::deque<Segment> received;
    bool paused = false;
    bool peer_finish_seen = false;

    bool proxied = false;  // a proxy accepted it in place of a link
    bool kept = false;
    bool has_keepalive = false;
    TimePoint last_heard;
    int unanswered_probes = 0;
  };
  struct Connection {
    std::uint32_t generation = 0;
    End ends[2];
    TimePoint last_packet;                        // that passed the middleboxes
    std::optional<VirtualUnknownFlow> forgotten;  // by a middlebox
  };

  [[nodiscard]] End* find(EndRef ref);
  [[nodiscard]] std::optional<EndRef> find(LinkRef link, StreamId stream);
  [[nodiscard]] static EndRef other(EndRef ref) {
    return {ref.connection, ref.generation, 1 - ref.side};
  }

  void send(EndRef from, What what, SharedBytes bytes = {}, std::size_t offset = 0,
            std::size_t size = 0);
  void schedule(VirtualEvent::Kind kind, EndRef ref, TimePoint at);
  // Decides what happens to a packet that this side sends now, and refreshes the flow.
  [[nodiscard]] Fate route(EndRef from);
  [[nodiscard]] Fate probe(EndRef from);
  void expire_flow(Connection& connection);
  void reject(EndRef sender);
  [[nodiscard]] bool proxy_accepts(const Endpoint& host) const;
  void accept_by_proxy(EndRef ref);
  void travel(EndRef from, Segment segment);
  void pump(EndRef ref);
  void eventful(EndRef ref);
  void accept(EndRef ref);
  void take(EndRef ref, Segment segment);
  void discard(EndRef ref, const Segment& segment);
  void taken(EndRef ref, std::size_t bytes);

  void tell(EndRef ref);
  bool tell_received(EndRef ref);
  void detach(EndRef ref);
  void conclude(EndRef ref);
  void end_if_flushed(EndRef ref);
  void abort(EndRef ref);

  VirtualNetwork& network_;
  Slots<std::unique_ptr<Connection>> connections_;
  Slots<Segment> segments_;  // on their way
};

}  // namespace gossipod::runtime
