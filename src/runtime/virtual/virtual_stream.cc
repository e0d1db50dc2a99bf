#include "runtime/virtual/virtual_stream.h"

#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <algorithm>
#include <utility>

#include "runtime/virtual/virtual_link.h"

namespace gossipod::runtime {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr std::size_t segment_bytes_max = 64 << 10;
constexpr std::size_t window_bytes = 256 << 10;
constexpr Duration repeat_first = milliseconds{200};
constexpr Duration repeat_max = seconds{8};

}  // namespace

// --- Finding

VirtualStreams::End* VirtualStreams::find(EndRef ref) {
  Connection& connection = *connections_[ref.connection];
  return connection.generation == ref.generation ? &connection.ends[ref.side] : nullptr;
}

std::optional<EndRef> VirtualStreams::find(LinkRef link, StreamId stream) {
  VirtualPort* port = network_.links().port(link);
  if (port == nullptr) return std::nullopt;
  const auto found = port->streams.find(stream.value());
  if (found == port->streams.end()) return std::nullopt;
  return found->second;
}

void VirtualStreams::eventful(EndRef ref) {
  End& end = *find(ref);
  if (!end.attached) return;
  if (!end.eventful) network_.links().port(end.link)->eventful.push_back(ref);
  end.eventful = true;
  network_.mark_ready(end.link);
}

// --- The link's verbs

void VirtualStreams::open(LinkRef link, StreamId stream, const Endpoint& to) {
  VirtualPort* port = network_.links().port(link);
  if (port == nullptr) return;
  GOSSIPOD_ASSERT(!port->streams.contains(stream.value()));
  const std::uint32_t index = connections_.acquire();
  if (!connections_[index]) connections_[index] = std::make_unique<Connection>();
  Connection& connection = *connections_[index];
  const EndRef ref{index, connection.generation, 0};
  End& end = connection.ends[0];
  end.endpoint = port->local;
  end.link = link;
  end.stream = stream;
  end.attached = true;
  connection.ends[1].endpoint = to;
  connection.last_packet = network_.now();
  port->streams.emplace(stream.value(), ref);
  send(ref, What::connect);
  if (network_.conditions().has_proxy_state(end.endpoint, to, VirtualProxyState::frozen)) {
    travel(other(ref), {What::accept, ref, {}, 0, 0});
  }
}

void VirtualStreams::write(LinkRef link, StreamId stream, SharedBytes bytes) {
  const auto ref = find(link, stream);
  if (!ref) return;
  End& end = *find(*ref);
  GOSSIPOD_ASSERT(!end.finish_wanted);
  if (bytes && !bytes->empty()) end.unsent.push_back(std::move(bytes));
  end.written = end.unsent.empty();
  if (end.written) eventful(*ref);
  pump(*ref);
}

void VirtualStreams::finish(LinkRef link, StreamId stream) {
  const auto ref = find(link, stream);
  if (!ref) return;
  find(*ref)->finish_wanted = true;
  pump(*ref);
}

void VirtualStreams::close(LinkRef link, StreamId stream) {
  const auto ref = find(link, stream);
  if (!ref) return;
  End& end = *find(*ref);
  const bool hopeless = end.broken.has_value();
  detach(*ref);
  if (hopeless) return conclude(*ref);
  end.finish_wanted = true;
  schedule(VirtualEvent::Kind::linger, *ref, network_.now() + seconds{limits::lingering_seconds});
  while (!end.received.empty()) {
    const Segment segment = std::move(end.received.front());
    end.received.pop_front();
    discard(*ref, segment);
  }
  pump(*ref);
  end_if_flushed(*ref);
}

void VirtualStreams::reset(LinkRef link, StreamId stream) {
  if (const auto ref = find(link, stream)) abort(*ref);
}

void VirtualStreams::pause(LinkRef link, StreamId stream, bool paused) {
  const auto ref = find(link, stream);
  if (!ref) return;
  find(*ref)->paused = paused;
  if (!paused) eventful(*ref);
}

// As in a kernel, a socket without unread data gets an orderly close. Only kept streams are
// certain to have none.
void VirtualStreams::abandon_all(LinkRef link) {
  VirtualPort& port = *network_.links().port(link);
  while (!port.streams.empty()) {
    const EndRef ref = port.streams.begin()->second;
    const End& end = *find(ref);
    if (end.kept && end.connected) {
      close(link, end.stream);
    } else {
      abort(ref);
    }
  }
}

// --- The way of a segment

void VirtualStreams::schedule(VirtualEvent::Kind kind, EndRef ref, TimePoint at) {
  network_.schedule({.at = at,
                     .kind = kind,
                     .index = ref.connection,
                     .generation = ref.generation,
                     .side = ref.side});
}

void VirtualStreams::send(EndRef from, What what, SharedBytes bytes, std::size_t offset,
                          std::size_t size) {
  End& end = *find(from);
  Segment segment{what, other(from), std::move(bytes), offset, size};
  const Fate fate = end.parked.empty() ? route(from) : Fate::dropped;
  if (fate == Fate::passes) return travel(from, std::move(segment));
  if (what == What::reset) return;  // said once, and lost
  if (fate == Fate::rejected) return reject(from);
  end.parked.push_back(std::move(segment));
  if (end.parked.size() > 1) return;
  end.back_off = repeat_first;
  schedule(VirtualEvent::Kind::retry, from, network_.now() + end.back_off);
}

void VirtualStreams::retry(EndRef ref) {
  End* end = find(ref);
  if (end == nullptr || end->parked.empty()) return;
  const Fate fate = route(ref);
  if (fate == Fate::rejected) return reject(ref);
  if (fate == Fate::passes) {
    while (!end->parked.empty()) {
      travel(ref, std::move(end->parked.front()));
      end->parked.pop_front();
    }
    return;
  }
  end->back_off = std::min(2 * end->back_off, repeat_max);
  schedule(VirtualEvent::Kind::retry, ref, network_.now() + end->back_off);
}

void VirtualStreams::travel(EndRef from, Segment segment) {
  End& end = *find(from);
  TimePoint at =
      network_.now() + network_.conditions().latency(end.endpoint, find(other(from))->endpoint);
  if (network_.conditions().loses()) at += repeat_first;
  at = end.last_arrival = std::max(at, end.last_arrival);
  const std::uint32_t index = segments_.add(std::move(segment));
  VirtualEvent event{.at = at, .kind = VirtualEvent::Kind::segment};
  event.index = index;
  network_.schedule(event);
}

// Sends as much as the window lets through.
void VirtualStreams::pump(EndRef ref) {
  End& end = *find(ref);
  if (!end.connected || end.over || end.broken) return;
  while (!end.unsent.empty() && end.in_flight < window_bytes) {
    const SharedBytes bytes = end.unsent.front();
    const std::size_t offset = end.unsent_offset;
    const std::size_t size = std::min(bytes->size() - offset, segment_bytes_max);
    end.in_flight += size;
    end.unsent_offset += size;
    if (end.unsent_offset == bytes->size()) {
      end.unsent.pop_front();
      end.unsent_offset = 0;
      end.written = end.unsent.empty();
    }
    send(ref, What::data, bytes, offset, size);
  }
  if (end.written) eventful(ref);
  if (end.unsent.empty() && end.finish_wanted && !end.finish_sent) {
    end.finish_sent = true;
    send(ref, What::finish);
    if (end.peer_finish_seen) eventful(ref);
  }
}

void VirtualStreams::arrive(std::uint32_t index) {
  Segment segment = std::move(segments_.release(index));
  const EndRef ref = segment.to;
  End* end = find(ref);
  if (end == nullptr) return;
  end->last_heard = network_.now();
  end->unanswered_probes = 0;
  switch (segment.what) {
    case What::connect:
      return accept(ref);
    case What::accept:
      if (std::exchange(end->connected, true)) return;  // a frozen proxy has accepted it before
      end->opened = true;
      eventful(ref);
      pump(ref);
      return end_if_flushed(ref);
    case What::refuse:
    case What::reset:
      if (!end->attached) return conclude(ref);
      end->refused = segment.what == What::refuse && !end->connected;
      end->broken =
          Error{Errc::connection_failed, to_string(find(other(ref))->endpoint),
                segment.what == What::refuse ? "connection refused" : "connection reset by peer"};
      return eventful(ref);
    case What::data:
    case What::finish:
      return take(ref, std::move(segment));
  }
}

void VirtualStreams::accept(EndRef ref) {
  End& end = *find(ref);
  const auto link = network_.links().find(end.endpoint);
  if (!link) {
    if (proxy_accepts(end.endpoint)) return accept_by_proxy(ref);
    send(ref, What::refuse);
    return conclude(ref);
  }
  VirtualPort& port = *network_.links().port(*link);
  std::uint32_t number = 0;
  do {
    number = port.next_incoming++ | StreamId::incoming_bit;
  } while (port.streams.contains(number));
  end.link = *link;
  end.stream = StreamId{number};
  end.attached = true;
  end.connected = true;
  end.accepted = true;
  port.streams.emplace(number, ref);
  send(ref, What::accept);
  eventful(ref);
}

void VirtualStreams::take(EndRef ref, Segment segment) {
  End& end = *find(ref);
  if (end.over) return send(ref, What::reset);
  if (!end.attached) return discard(ref, segment);
  end.received.push_back(std::move(segment));
  eventful(ref);
}

void VirtualStreams::discard(EndRef ref, const Segment& segment) {
  if (segment.what == What::data) return taken(ref, segment.size);
  find(ref)->peer_finish_seen = true;
  end_if_flushed(ref);
}

// So many bytes left the window of the other side.
void VirtualStreams::taken(EndRef ref, std::size_t bytes) {
  const EndRef sender = other(ref);
  End* end = find(sender);
  if (end == nullptr) return;
  end->in_flight -= bytes;
  pump(sender);
  if (find(sender) != nullptr) end_if_flushed(sender);
}

// --- Telling the sink

void VirtualStreams::deliver(LinkRef link) {
  VirtualPort* port = network_.links().port(link);
  if (port == nullptr || port->eventful.empty()) return;
  const std::vector<EndRef> eventful = std::exchange(port->eventful, {});
  for (const EndRef ref : eventful) {
    End* end = find(ref);
    if (end == nullptr) continue;
    end->eventful = false;
    tell(ref);
  }
}

// After every call to the sink everything may be different: the stream closed, the link gone.
void VirtualStreams::tell(EndRef ref) {
  const auto alive = [&] {
    End* end = find(ref);
    return end != nullptr && end->attached ? end : nullptr;
  };
  End* end = alive();
  if (end == nullptr) return;
  Sink& sink = *network_.links().port(end->link)->sink;
  const StreamId stream = end->stream;
  const TimePoint now = network_.now();
  if (std::exchange(end->accepted, false)) {
    sink.on_stream_accepted(now, stream, find(other(ref))->endpoint);
    if ((end = alive()) == nullptr) return;
  }
  if (std::exchange(end->opened, false)) {
    sink.on_stream_opened(now, stream);
    if ((end = alive()) == nullptr) return;
  }
  if (!tell_received(ref)) return;
  if (std::exchange(end->written, false)) {
    sink.on_stream_written(now, stream);
    if ((end = alive()) == nullptr) return;
  }
  const bool done = end->peer_finish_seen && end->finish_sent;
  if (!end->broken && !done) return;
  if (std::exchange(end->refused, false)) {
    sink.on_stream_refused(now, stream);
    if ((end = alive()) == nullptr) return;
  }
  const std::optional<Error> why = std::move(end->broken);
  detach(ref);
  if (why) {
    conclude(ref);
  } else {
    end_if_flushed(ref);
  }
  sink.on_stream_closed(now, stream, why ? &*why : nullptr);
}

// False if there is nothing more to tell about it.
bool VirtualStreams::tell_received(EndRef ref) {
  for (;;) {
    End* end = find(ref);
    if (end == nullptr || !end->attached) return false;
    if (end->paused || end->received.empty()) return true;
    const Segment segment = std::move(end->received.front());
    end->received.pop_front();
    Sink& sink = *network_.links().port(end->link)->sink;
    const StreamId stream = end->stream;
    if (segment.what == What::finish) {
      end->peer_finish_seen = true;
      sink.on_stream_peer_finished(network_.now(), stream);
      continue;
    }
    const Bytes bytes = Bytes{*segment.bytes}.subspan(segment.offset, segment.size);
    network_.trace(find(other(ref))->endpoint, end->endpoint, bytes);
    taken(ref, segment.size);
    sink.on_stream_bytes(network_.now(), stream, bytes);
  }
}

// --- Ends

// No call about it follows.
void VirtualStreams::detach(EndRef ref) {
  End& end = *find(ref);
  if (!end.attached) return;
  end.attached = false;
  network_.links().port(end.link)->streams.erase(end.stream.value());
}

// The side is over; the connection, when both are.
void VirtualStreams::conclude(EndRef ref) {
  End& end = *find(ref);
  end.over = true;
  end.unsent.clear();
  end.parked.clear();
  end.received.clear();
  Connection& connection = *connections_[ref.connection];
  const End& peer = connection.ends[1 - ref.side];
  const bool unheard = ref.side == 0 && !peer.attached && !peer.over && !peer.connected;
  if (!peer.over && !unheard) return;
  const std::uint32_t generation = connection.generation + 1;
  connection = Connection{};
  connection.generation = generation;
  connections_.release(ref.connection);
}

// A side that its link left ends when all is sent and the other side has finished too.
void VirtualStreams::end_if_flushed(EndRef ref) {
  End& end = *find(ref);
  const bool flushed = end.unsent.empty() && end.finish_sent && end.in_flight == 0;
  if (!end.attached && !end.over && flushed && end.peer_finish_seen) conclude(ref);
}

void VirtualStreams::linger_is_over(EndRef ref) {
  const End* end = find(ref);
  if (end == nullptr || end->attached || end->over) return;
  abort(ref);
}

void VirtualStreams::abort(EndRef ref) {
  detach(ref);
  find(ref)->parked.clear();
  const End& peer = *find(other(ref));
  if (!peer.over) send(ref, What::reset);
  conclude(ref);
}

}  // namespace gossipod::runtime
