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
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace gossipod::sim {

class Valve final : public Sink, public Link {
 public:
  // The sink must outlive the valve. The link is attached to the valve, so it is passed in later.
  explicit Valve(Sink& sink) : sink_{sink} {}
  void own(std::unique_ptr<Link> link) { link_ = std::move(link); }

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

  // Reports the source of each datagram and of each piece of a stream that arrives.
  void on_input(std::function<void(const Endpoint&)> report) { report_ = std::move(report); }

  // --- Link
  [[nodiscard]] Endpoint local() const override { return link_->local(); }
  [[nodiscard]] std::size_t datagram_bytes_max() const override {
    return link_->datagram_bytes_max();
  }
  [[nodiscard]] bool secured() const override { return link_->secured(); }
  [[nodiscard]] bool sends_from_local() const override { return link_->sends_from_local(); }
  [[nodiscard]] bool keeps_streams() const override { return link_->keeps_streams(); }
  std::size_t send(std::span<const TxDatagram> batch) override;
  void open(StreamId stream, const Peer& to) override;
  void write(StreamId stream, SharedBytes bytes) override;
  void finish(StreamId stream) override;
  void close(StreamId stream) override;
  void reset(StreamId stream) override;
  void pause(StreamId stream, bool paused) override { link_->pause(stream, paused); }
  bool keep(StreamId stream) override { return link_->keep(stream); }
  [[nodiscard]] std::optional<StreamEnds> ends(StreamId stream) const override {
    return link_->ends(stream);
  }

  // --- Sink
  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override;
  void on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) noexcept override;
  void on_stream_opened(TimePoint now, StreamId stream) noexcept override;
  void on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) noexcept override;
  void on_stream_written(TimePoint now, StreamId stream) noexcept override;
  void on_stream_peer_finished(TimePoint now, StreamId stream) noexcept override;
  void on_stream_refused(TimePoint now, StreamId stream) noexcept override;
  void on_stream_closed(TimePoint now, StreamId stream, const Error* why) noexcept override;
  void on_stream_failed(TimePoint now, StreamId stream, const Error& why) noexcept override;
  void on_turn(TimePoint now, bool drained) noexcept override {
    if (frozen_) return;
    sink_.on_turn(now, drained || shut_);
    frozen_ = is_stuck_ && is_stuck_();
  }
  [[nodiscard]] TimePoint next_deadline() const noexcept override {
    return frozen_ ? never : sink_.next_deadline();
  }

 private:
  struct Arrived {
    StreamId stream;  // or 0
    std::function<void(TimePoint)> deliver;
  };
  void enqueue(StreamId stream, std::function<void(TimePoint)> deliver);

  Sink& sink_;
  std::function<void(const Endpoint&)> report_;
  std::map<std::uint32_t, Endpoint> peers_;  // of all streams so far, if inputs are reported
  std::unique_ptr<Link> link_;
  std::size_t datagram_limit_ = SIZE_MAX;
  bool shut_ = false;
  bool frozen_ = false;
  std::function<bool()> is_stuck_;
  std::vector<std::function<void()>> sent_;
  std::vector<Arrived> arrived_;
  std::vector<StreamId> closed_;  // by the sink; their queued events are discarded
};

}  // namespace gossipod::sim
