// LinkDecorator: stands between a sink and its link, and passes every call on. A subclass overrides
// the calls that it changes. The inner link is attached to the decorator, so it is added later.
//
// Threads: the loop's.
#pragma once

#include <gossipod/link.h>

#include <memory>
#include <optional>
#include <span>
#include <utility>

namespace gossipod::runtime {

class LinkDecorator : public Link, public Sink {
 public:
  explicit LinkDecorator(Sink& sink) : sink_{sink} {}
  LinkDecorator(const LinkDecorator&) = delete;
  LinkDecorator& operator=(const LinkDecorator&) = delete;
  ~LinkDecorator() override = default;

  void own(std::unique_ptr<Link> link) { link_ = std::move(link); }

  // --- Link
  [[nodiscard]] Endpoint local() const override { return link_->local(); }
  [[nodiscard]] std::size_t datagram_bytes_max() const override {
    return link_->datagram_bytes_max();
  }
  [[nodiscard]] bool secured() const override { return link_->secured(); }
  [[nodiscard]] bool sends_from_local() const override { return link_->sends_from_local(); }
  [[nodiscard]] bool keeps_streams() const override { return link_->keeps_streams(); }
  std::size_t send(std::span<const TxDatagram> batch) override { return link_->send(batch); }
  void open(StreamId stream, const Peer& to) override { link_->open(stream, to); }
  void write(StreamId stream, SharedBytes bytes) override {
    link_->write(stream, std::move(bytes));
  }
  void finish(StreamId stream) override { link_->finish(stream); }
  void close(StreamId stream) override { link_->close(stream); }
  void reset(StreamId stream) override { link_->reset(stream); }
  void pause(StreamId stream, bool paused) override { link_->pause(stream, paused); }
  bool keep(StreamId stream) override { return link_->keep(stream); }
  void keep_alive(StreamId stream) override { link_->keep_alive(stream); }
  [[nodiscard]] std::optional<StreamEnds> ends(StreamId stream) const override {
    return link_->ends(stream);
  }

  // --- Sink
  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override {
    sink_.on_packets(now, batch);
  }
  void on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) noexcept override {
    sink_.on_stream_accepted(now, stream, from);
  }
  void on_stream_opened(TimePoint now, StreamId stream) noexcept override {
    sink_.on_stream_opened(now, stream);
  }
  void on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) noexcept override {
    sink_.on_stream_bytes(now, stream, bytes);
  }
  void on_stream_written(TimePoint now, StreamId stream) noexcept override {
    sink_.on_stream_written(now, stream);
  }
  void on_stream_peer_finished(TimePoint now, StreamId stream) noexcept override {
    sink_.on_stream_peer_finished(now, stream);
  }
  void on_stream_refused(TimePoint now, StreamId stream) noexcept override {
    sink_.on_stream_refused(now, stream);
  }
  void on_stream_closed(TimePoint now, StreamId stream, const Error* why) noexcept override {
    sink_.on_stream_closed(now, stream, why);
  }
  void on_trouble(Trouble trouble, std::uint64_t times) noexcept override {
    sink_.on_trouble(trouble, times);
  }
  void on_descriptors_short(TimePoint now) noexcept override { sink_.on_descriptors_short(now); }
  void on_send_failed(TimePoint now, const Endpoint& to, const Error& why) noexcept override {
    sink_.on_send_failed(now, to, why);
  }
  void on_turn(TimePoint now, bool drained) noexcept override { sink_.on_turn(now, drained); }
  [[nodiscard]] TimePoint next_deadline() const noexcept override { return sink_.next_deadline(); }

 protected:
  [[nodiscard]] Sink& sink() const { return sink_; }
  [[nodiscard]] Link& link() const { return *link_; }

 private:
  Sink& sink_;
  std::unique_ptr<Link> link_;
};

}  // namespace gossipod::runtime
