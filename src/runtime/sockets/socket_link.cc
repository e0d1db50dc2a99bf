#include "runtime/sockets/socket_link.h"

#include <gossipod/assert.h>
#include <gossipod/limits.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <utility>

#include "runtime/posix/new_socket.h"
#include "runtime/sockets/address.h"
#include "runtime/sockets/socket_loop.h"

namespace gossipod::runtime {
namespace {

constexpr Duration streams_time_max = std::chrono::milliseconds{limits::streams_turn_milliseconds};
constexpr Duration accept_pause_first = std::chrono::milliseconds{5};
constexpr Duration accept_pause_max = std::chrono::seconds{1};
constexpr unsigned accept_errors_max = 16;
constexpr Duration kept_for_sure = std::chrono::seconds{5};  // before it is looked at again
// Packet connections are many, and each call of the application is a deadline.
constexpr std::size_t few_streams = 8;
constexpr Duration many_streams_poll_gap = std::chrono::milliseconds{10};

}  // namespace

SocketLink::SocketLink(SocketLoop& loop, Sink& sink, Sockets sockets, std::uint32_t slot)
    : loop_{&loop},
      sink_{&sink},
      slot_{slot},
      sockets_{std::move(sockets)},
      last_turn_{loop.now()} {}

const ArrivalClock& SocketLink::read_arrival_clock() {
  if (loop_ == nullptr) return arrival_clock_;
  const auto read_wall = [] {
    timespec wall{};
    ::clock_gettime(CLOCK_REALTIME, &wall);
    return wall;
  };
  const ClockReading reading = read_together(read_wall, [this] { return loop_->read_clock(); });
  arrival_clock_.read(reading.wall, reading.now, last_turn_);
  return arrival_clock_;
}

std::span<RxDatagram> SocketLink::receive_batch(Datagrams& datagrams, TimePoint now) {
  const std::span<RxDatagram> batch = datagrams.receive(sockets_.datagrams.get());
  if (batch.empty()) return batch;
  const ArrivalClock& clock = read_arrival_clock();
  for (std::size_t i = 0; i < batch.size(); ++i) {
    batch[i].arrival = clock.arrival_from(batch[i].arrival.from, datagrams.stamp(i), now);
  }
  return batch;
}

void SocketLink::deliver(TimePoint now, std::span<RxDatagram> messages,
                         std::span<const std::size_t> segment_bytes) {
  splitter_.add(messages, segment_bytes, [&](std::span<RxDatagram> batch) {
    if (sink_ != nullptr) sink_->on_packets(now, batch);
  });
}

void SocketLink::detach() {
  if (loop_ == nullptr) return;
  // Kept streams end with a FIN, as when the process ends: peers take a reset for a network fault.
  for (const auto& [id, stream] : streams_) {
    if (stream->kept) {
      stream->drop();
    } else {
      stream->reset();
    }
  }
  streams_.clear();
  eventful_.clear();
  stop_listening();
  const Endpoint local = sockets_.local;
  sockets_ = Sockets{};
  sockets_.local = local;
  loop_->forget(*this);
  loop_ = nullptr;
  sink_ = nullptr;
}

// --- A turn

void SocketLink::turn(TimePoint now) {
  if (in_turn_ || sink_ == nullptr || loop_->forked()) return;
  const auto self = shared_from_this();
  in_turn_ = true;
  turn_requested_ = false;
  again_ = never;
  const bool judging = sink_->next_deadline() <= now;
  splitter_.begin_iteration([&](std::span<RxDatagram> batch) { sink_->on_packets(now, batch); });
  const bool drained = sink_ != nullptr && take_datagrams(now) && !splitter_.has_left_over();
  if (splitter_.has_left_over()) request_turn();
  if (sink_ != nullptr) take_connections(now);
  if (sink_ != nullptr && judging && !reports_streams_first()) poll_streams(now);
  if (sink_ != nullptr && kept_ > 0 && now - looked_at_ >= kept_for_sure) look_at_kept(now);
  if (sink_ != nullptr) unheard_turns_ = attend_streams(now) ? 0 : unheard_turns_ + 1;
  const bool may_be_unheard = unheard_turns_ > 0 && unheard_turns_ <= limits::unheard_turns_max;
  if (sink_ != nullptr) sink_->on_turn(now, drained && !may_be_unheard);
  in_turn_ = false;
  last_turn_ = now;
  if (sink_ == nullptr) return;
  wait();
  loop_->schedule(*this);
}

TimePoint SocketLink::due() const {
  if (turn_requested_) return TimePoint::min();
  return std::min({sink_->next_deadline(), accept_again_, again_});
}

void SocketLink::request_turn() {
  if (turn_requested_) return;
  turn_requested_ = true;
  if (!in_turn_) loop_->schedule(*this);
}

void SocketLink::accept_some(TimePoint now, std::size_t most) {
  // Connections that an earlier iteration had no time to report count towards this one's share.
  const auto unreported =
      std::ranges::count_if(eventful_, [](const auto& stream) { return stream->accepted; });
  for (auto i = static_cast<std::size_t>(unreported); i < most && sink_ != nullptr; ++i) {
    sockaddr_storage address{};
    Fd fd = accept_one(sockets_.listener.get(), address);
    if (!fd && (errno == EAGAIN || errno == EWOULDBLOCK)) return;
    if (!fd && was_of_one_connection(errno)) continue;
    if (!fd) return pause_accepting(now, errno);
    adopt(std::move(fd), from_sockaddr(address));
  }
}

// As accept(2) lists them.
bool SocketLink::was_of_one_connection(int error) {
  switch (error) {
    case EINTR:
    case ECONNABORTED:
    case ENETDOWN:
    case EPROTO:
    case ENOPROTOOPT:
    case EHOSTDOWN:
#ifdef ENONET
    case ENONET:
#endif
    case EHOSTUNREACH:
    case EOPNOTSUPP:
    case ENETUNREACH:
      return ++accept_errors_ < accept_errors_max;
    default:
      return false;
  }
}

void SocketLink::pause_accepting(TimePoint now, int error) {
  accept_pause_ = std::clamp(2 * accept_pause_, accept_pause_first, accept_pause_max);
  accept_again_ = now + accept_pause_;
  sink_->on_trouble(Trouble::accept_paused, 1);
  if (sink_ == nullptr || (error != EMFILE && error != ENFILE)) return;
  // The kernel says it before it looks whether there is anybody.
  pollfd listener{sockets_.listener.get(), POLLIN, 0};
  if (::poll(&listener, 1, 0) == 1) sink_->on_descriptors_short(now);
}

bool SocketLink::accept_again(TimePoint now) {
  if (accept_again_ > now) return false;
  accept_again_ = never;
  return true;
}

void SocketLink::adopt(Fd fd, const Endpoint& from) {
  accept_pause_ = Duration::zero();
  accept_errors_ = 0;
  std::uint32_t number = 0;
  do {
    number = ++next_incoming_ | StreamId::incoming_bit;
  } while (streams_.contains(number));
  const auto stream = make_stream(StreamId{number}, from);
  if (!stream->adopt(std::move(fd))) return;
  streams_.emplace(number, stream);
  mark(stream);
}

// --- Streams

void SocketLink::mark(const std::shared_ptr<SocketStream>& stream) {
  if (stream->eventful) return;
  stream->eventful = true;
  eventful_.push_back(stream);
}

// The answer that a deadline waits for may lie on a stream.
void SocketLink::poll_streams(TimePoint now) {
  const std::size_t active = streams_.size() - kept_;
  if (active == 0 || (active > few_streams && now < next_poll_)) return;
  next_poll_ = now + many_streams_poll_gap;
  for (const auto& [id, stream] : streams_) {
    if (stream->kept) continue;
    stream->readable |= !stream->connecting;
    mark(stream);
  }
}

bool SocketLink::attend_streams(TimePoint now) {
  if (const auto times = std::exchange(cut_off_, 0); times > 0) {
    sink_->on_trouble(Trouble::stream_cut_off, times);
  }
  if (eventful_.empty()) return true;
  const auto eventful = std::exchange(eventful_, {});
  const TimePoint until = loop_->read_clock() + streams_time_max;
  for (auto next = eventful.begin(); next != eventful.end(); ++next) {
    (*next)->eventful = false;
    if (has(**next)) attend(now, *next);
    if (next + 1 == eventful.end() || sink_ == nullptr || loop_->read_clock() < until) continue;
    eventful_.insert(eventful_.begin(), next + 1, eventful.end());
    request_turn();
    return false;
  }
  return true;
}

void SocketLink::attend(TimePoint now, const std::shared_ptr<SocketStream>& stream) {
  if (const auto times = std::exchange(stream->stalls, 0); times > 0) {
    sink_->on_trouble(Trouble::stream_stalled, times);
  }
  if (std::exchange(stream->accepted, false)) {
    sink_->on_stream_accepted(now, stream->id, stream->peer);
    if (!has(*stream)) return;
  }
  if (std::exchange(stream->writable, false)) {
    if (stream->connecting && stream->finish_connecting()) {
      sink_->on_stream_opened(now, stream->id);
      if (!has(*stream)) return;
    }
    stream->flush();
  }
  // Even if it broke while we wrote: what the peer said before that is there to be read.
  if (stream->readable && !stream->paused && !stream->peer_finished) {
    read(now, stream);
    if (!has(*stream)) return;
  }
  if (std::exchange(stream->written, false)) {
    sink_->on_stream_written(now, stream->id);
    if (!has(*stream)) return;
  }
  if (!stream->broken && !stream->done()) return wait_for(stream);
  if (std::exchange(stream->refused, false)) {
    sink_->on_stream_refused(now, stream->id);
    if (!has(*stream)) return;
  }
  const auto why = std::move(stream->broken);
  const StreamId id = stream->id;
  stream->drop();
  remove(*stream);
  sink_->on_stream_closed(now, id, why ? &*why : nullptr);
}

// A request to read them would be waiting in the kernel, which then holds on to a socket while the
// process ends: io_uring takes back what waits in the background, 5 to 50 ms later.
void SocketLink::look_at_kept(TimePoint now) {
  looked_at_ = now;
  for (const auto& [id, stream] : streams_) {
    if (!stream->kept || !stream->paused || !stream->check_ended(loop_->stream_buffer())) continue;
    --kept_;
    stream->kept = stream->paused = false;
    stream->readable = true;
    mark(stream);
  }
}

void SocketLink::read(TimePoint now, const std::shared_ptr<SocketStream>& stream) {
  for (std::size_t taken = 0; taken < limits::stream_bytes_a_turn && !stream->paused;) {
    const Bytes bytes = stream->read(loop_->stream_buffer());
    if (bytes.empty()) {
      if (stream->peer_finished) sink_->on_stream_peer_finished(now, stream->id);
      return;
    }
    taken += bytes.size();
    const bool more = stream->readable;
    sink_->on_stream_bytes(now, stream->id, bytes);
    if (!has(*stream) || !more) return;
  }
}

// --- Link's verbs

std::shared_ptr<SocketStream> SocketLink::find(StreamId stream) const {
  const auto found = streams_.find(stream.value());
  return found == streams_.end() ? nullptr : found->second;
}

void SocketLink::remove(const SocketStream& stream) {
  if (stream.kept) --kept_;
  streams_.erase(stream.id.value());
}

// If not even that can be done, it is told in the next turn.
void SocketLink::wait_for(const std::shared_ptr<SocketStream>& stream) {
  stream->wait();
  if (!stream->broken) return;
  mark(stream);
  request_turn();
}

// What a verb found out is told in the next turn.
void SocketLink::verb_done(const std::shared_ptr<SocketStream>& stream) {
  if (stream->written || stream->broken || stream->done() ||
      (stream->readable && !stream->paused)) {
    mark(stream);
    request_turn();
  } else {
    wait_for(stream);
  }
}

void SocketLink::open(StreamId id, const Endpoint& to) {
  if (loop_ == nullptr) return;
  GOSSIPOD_ASSERT(!streams_.contains(id.value()));
  const auto stream = make_stream(id, to);
  streams_.emplace(id.value(), stream);
  stream->connect();
  verb_done(stream);
}

void SocketLink::write(StreamId id, SharedBytes bytes) {
  const auto stream = find(id);
  if (!stream) return;
  stream->write(std::move(bytes));
  verb_done(stream);
}

void SocketLink::finish(StreamId id) {
  const auto stream = find(id);
  if (!stream) return;
  stream->finish();
  verb_done(stream);
}

void SocketLink::close(StreamId id) {
  const auto stream = find(id);
  if (!stream) return;
  remove(*stream);
  if (loop_->linger(stream)) return;
  ++cut_off_;
  request_turn();
}

void SocketLink::reset(StreamId id) {
  const auto stream = find(id);
  if (!stream) return;
  remove(*stream);
  stream->reset();
}

void SocketLink::pause(StreamId id, bool paused) {
  const auto stream = find(id);
  if (!stream) return;
  stream->paused = paused;
  // Whether there is something to read is found out by reading.
  if (!paused) stream->readable = !stream->connecting && !stream->peer_finished;
  verb_done(stream);
}

bool SocketLink::keep(StreamId id) {
  const auto stream = find(id);
  if (!stream) return true;  // it has ended, and that is told
  if (stream->kept) return true;
  if (!stream->may_be_kept()) return false;
  stream->kept = true;
  ++kept_;
  stream->start_keepalive();
  stream->stop_reading();
  if (id.incoming()) stream->paused = true;
  verb_done(stream);
  return true;
}

void SocketLink::keep_alive(StreamId id) {
  if (const auto stream = find(id)) stream->start_keepalive();
}

std::optional<StreamEnds> SocketLink::ends(StreamId id) const {
  const auto stream = find(id);
  if (!stream) return std::nullopt;
  return StreamEnds{.local = stream->local(), .remote = stream->peer};
}

}  // namespace gossipod::runtime
