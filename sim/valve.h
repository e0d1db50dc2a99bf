// Valve: sits between a link and its sink and simulates a stalled process. While it is shut, all
// outgoing and incoming traffic is queued, but timers keep running, as if the process's threads
// blocked before each send and after each receive. Its kernel still accepts TCP connections.
//
// Allocates only while shut. Threads: the loop's.
#pragma once

#include <gossipod/link.h>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "runtime/link_decorator.h"

namespace gossipod::sim {

class Valve final : public runtime::LinkDecorator {
 public:
  // The sink must outlive the valve. The link is attached to the valve, so it is passed in later.
  explicit Valve(Sink& sink) : LinkDecorator{sink} {}

  void shut() { shut_ = true; }
  // Like shut(), but also stops the sink's loop iterations once `is_stuck` returns true. After the
  // release, the sink processes expired timers before queued input, as memberlist does, whose
  // timers fire while its loops are blocked.
  void freeze(std::function<bool()> is_stuck) {
    shut_ = true;
    is_stuck_ = std::move(is_stuck);
  }
  // Delivers all queued traffic in order. Call Loop::reschedule afterwards.
  void release(TimePoint now);
  // Drops longer datagrams in both directions.
  void limit_datagrams(std::size_t bytes) { datagram_limit_ = bytes; }
  // Accepted connections seem to come from this address, as behind a sidecar proxy.
  void accept_from(const Endpoint& proxy) { proxy_ = proxy; }

  // Reports the source of each datagram and of each piece of a stream that arrives.
  void on_input(std::function<void(const Endpoint&)> report) { report_ = std::move(report); }

  // --- Link
  std::size_t send(std::span<const TxDatagram> batch) override;
  void open(StreamId stream, const Peer& to) override;
  void write(StreamId stream, SharedBytes bytes) override;
  void finish(StreamId stream) override;
  void close(StreamId stream) override;
  void reset(StreamId stream) override;

  // --- Sink
  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override;
  void on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) noexcept override;
  void on_stream_opened(TimePoint now, StreamId stream) noexcept override;
  void on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) noexcept override;
  void on_stream_written(TimePoint now, StreamId stream) noexcept override;
  void on_stream_peer_finished(TimePoint now, StreamId stream) noexcept override;
  void on_stream_refused(TimePoint now, StreamId stream) noexcept override;
  void on_stream_closed(TimePoint now, StreamId stream, const Error* why) noexcept override;
  void on_turn(TimePoint now, bool drained) noexcept override {
    if (frozen_) return;
    sink().on_turn(now, drained || shut_);
    frozen_ = is_stuck_ && is_stuck_();
  }
  [[nodiscard]] TimePoint next_deadline() const noexcept override {
    return frozen_ ? never : sink().next_deadline();
  }

 private:
  struct Arrived {
    StreamId stream;  // or 0
    std::function<void(TimePoint)> deliver;
  };
  void enqueue(StreamId stream, std::function<void(TimePoint)> deliver);

  std::function<void(const Endpoint&)> report_;
  std::map<std::uint32_t, Endpoint> peers_;  // of all streams so far, if inputs are reported
  std::optional<Endpoint> proxy_;
  std::size_t datagram_limit_ = SIZE_MAX;
  bool shut_ = false;
  bool frozen_ = false;
  std::function<bool()> is_stuck_;
  std::vector<std::function<void()>> sent_;
  std::vector<Arrived> arrived_;
  std::vector<StreamId> closed_;  // by the sink; their queued events are discarded
};

}  // namespace gossipod::sim
