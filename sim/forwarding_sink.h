// ForwardingSink: passes a link's calls on to another sink. A subclass overrides those that it
// needs.
#pragma once

#include <gossipod/link.h>

#include <span>

namespace gossipod::sim {

class ForwardingSink : public Sink {
 public:
  explicit ForwardingSink(Sink& next) : next_{next} {}
  [[nodiscard]] bool forwards_to(const Sink& sink) const { return &sink == &next_; }

  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override {
    next_.on_packets(now, batch);
  }
  void on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) noexcept override {
    next_.on_stream_accepted(now, stream, from);
  }
  void on_stream_opened(TimePoint now, StreamId stream) noexcept override {
    next_.on_stream_opened(now, stream);
  }
  void on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) noexcept override {
    next_.on_stream_bytes(now, stream, bytes);
  }
  void on_stream_written(TimePoint now, StreamId stream) noexcept override {
    next_.on_stream_written(now, stream);
  }
  void on_stream_peer_finished(TimePoint now, StreamId stream) noexcept override {
    next_.on_stream_peer_finished(now, stream);
  }
  void on_stream_refused(TimePoint now, StreamId stream) noexcept override {
    next_.on_stream_refused(now, stream);
  }
  void on_stream_closed(TimePoint now, StreamId stream, const Error* why) noexcept override {
    next_.on_stream_closed(now, stream, why);
  }
  void on_turn(TimePoint now, bool drained) noexcept override { next_.on_turn(now, drained); }
  [[nodiscard]] TimePoint next_deadline() const noexcept override { return next_.next_deadline(); }

 private:
  Sink& next_;
};

}  // namespace gossipod::sim
