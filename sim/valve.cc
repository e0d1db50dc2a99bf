#include "valve.h"

#include <algorithm>
#include <cstdint>
#include <optional>

namespace gossipod::sim {

void Valve::release(TimePoint now) {
  shut_ = false;
  for (const auto& send : std::exchange(sent_, {})) send();
  is_stuck_ = nullptr;
  if (std::exchange(frozen_, false)) sink().on_turn(now, true);
  const std::vector<StreamId> closed = std::exchange(closed_, {});
  for (const Arrived& arrived : std::exchange(arrived_, {})) {
    if (std::ranges::find(closed, arrived.stream) == closed.end()) arrived.deliver(now);
  }
}

// --- From the sink

std::size_t Valve::send(std::span<const TxDatagram> batch) {
  if (!shut_ && datagram_limit_ == SIZE_MAX) return link().send(batch);
  for (const TxDatagram& datagram : batch) {
    if (datagram.bytes.size() > datagram_limit_) continue;
    if (!shut_) {
      link().send({&datagram, 1});
      continue;
    }
    std::vector<std::uint8_t> bytes{datagram.bytes.begin(), datagram.bytes.end()};
    sent_.emplace_back([this, to = datagram.to.endpoint, bytes = std::move(bytes)] {
      const TxDatagram again{{to, {}}, bytes};
      link().send({&again, 1});
    });
  }
  return batch.size();
}

void Valve::open(StreamId stream, const Peer& to) {
  if (report_) peers_[stream.value()] = to.endpoint;
  if (!shut_) return link().open(stream, to);
  sent_.emplace_back([this, stream, to = to.endpoint] { link().open(stream, {to, {}}); });
}

void Valve::write(StreamId stream, SharedBytes bytes) {
  if (!shut_) return link().write(stream, std::move(bytes));
  sent_.emplace_back(
      [this, stream, bytes = std::move(bytes)]() mutable { link().write(stream, bytes); });
}

void Valve::finish(StreamId stream) {
  if (!shut_) return link().finish(stream);
  sent_.emplace_back([this, stream] { link().finish(stream); });
}

void Valve::close(StreamId stream) {
  if (!shut_) return link().close(stream);
  closed_.push_back(stream);
  sent_.emplace_back([this, stream] { link().close(stream); });
}

void Valve::reset(StreamId stream) {
  if (!shut_) return link().reset(stream);
  closed_.push_back(stream);
  sent_.emplace_back([this, stream] { link().reset(stream); });
}

// --- From the link

void Valve::enqueue(StreamId stream, std::function<void(TimePoint)> deliver) {
  arrived_.push_back({stream, std::move(deliver)});
}

void Valve::on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept {
  const auto is_long = [&](const RxDatagram& one) { return one.bytes.size() > datagram_limit_; };
  batch = {batch.begin(), std::ranges::remove_if(batch, is_long).begin()};
  if (report_) {
    for (const RxDatagram& datagram : batch) report_(datagram.arrival.from);
  }
  if (!shut_) return sink().on_packets(now, batch);
  for (const RxDatagram& datagram : batch) {
    std::vector<std::uint8_t> bytes{datagram.bytes.begin(), datagram.bytes.end()};
    enqueue({},
            [this, from = datagram.arrival.from, bytes = std::move(bytes)](TimePoint then) mutable {
              RxDatagram again{{from, then}, bytes};
              sink().on_packets(then, {&again, 1});
            });
  }
}

void Valve::on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) noexcept {
  if (report_) peers_[stream.value()] = from;
  Endpoint seen = from;
  if (proxy_) seen.ip = proxy_->ip;
  if (!shut_) return sink().on_stream_accepted(now, stream, seen);
  enqueue(stream,
          [this, stream, seen](TimePoint then) { sink().on_stream_accepted(then, stream, seen); });
}

void Valve::on_stream_opened(TimePoint now, StreamId stream) noexcept {
  if (!shut_) return sink().on_stream_opened(now, stream);
  enqueue(stream, [this, stream](TimePoint then) { sink().on_stream_opened(then, stream); });
}

void Valve::on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) noexcept {
  if (report_) report_(peers_[stream.value()]);
  if (!shut_) return sink().on_stream_bytes(now, stream, bytes);
  std::vector<std::uint8_t> copy{bytes.begin(), bytes.end()};
  enqueue(stream, [this, stream, copy = std::move(copy)](TimePoint then) {
    sink().on_stream_bytes(then, stream, copy);
  });
}

void Valve::on_stream_written(TimePoint now, StreamId stream) noexcept {
  if (!shut_) return sink().on_stream_written(now, stream);
  enqueue(stream, [this, stream](TimePoint then) { sink().on_stream_written(then, stream); });
}

void Valve::on_stream_peer_finished(TimePoint now, StreamId stream) noexcept {
  if (!shut_) return sink().on_stream_peer_finished(now, stream);
  enqueue(stream, [this, stream](TimePoint then) { sink().on_stream_peer_finished(then, stream); });
}

void Valve::on_stream_refused(TimePoint now, StreamId stream) noexcept {
  if (!shut_) return sink().on_stream_refused(now, stream);
  enqueue(stream, [this, stream](TimePoint then) { sink().on_stream_refused(then, stream); });
}

void Valve::on_stream_closed(TimePoint now, StreamId stream, const Error* why) noexcept {
  if (!shut_) return sink().on_stream_closed(now, stream, why);
  std::optional<Error> error;
  if (why != nullptr) error = *why;
  enqueue(stream, [this, stream, error = std::move(error)](TimePoint then) {
    sink().on_stream_closed(then, stream, error ? &*error : nullptr);
  });
}

}  // namespace gossipod::sim
