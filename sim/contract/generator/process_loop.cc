#include "process_loop.h"

#include <utility>

#include "forwarding_sink.h"

namespace gossipod::sim::contract {

class ProcessLoop::WatchedSink final : public ForwardingSink {
 public:
  WatchedSink(Sink& node, const Hooks& hooks) : ForwardingSink{node}, hooks_{hooks} {}

  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override {
    for (RxDatagram& datagram : batch) datagram.arrival.from = hooks_.source(datagram.arrival.from);
    ForwardingSink::on_packets(now, batch);
  }

  void on_turn(TimePoint now, bool drained) noexcept override {
    ForwardingSink::on_turn(now, drained);
    hooks_.on_turn();
  }

 private:
  const Hooks& hooks_;
};

class ProcessLoop::FaultyLink final : public Link {
 public:
  FaultyLink(std::unique_ptr<Link> link, const Hooks& hooks)
      : link_{std::move(link)}, hooks_{hooks} {}

  std::size_t send(std::span<const TxDatagram> batch) override {
    for (TxDatagram datagram : batch) {
      datagram.to.endpoint = hooks_.destination(datagram.to.endpoint);
      if (hooks_.fits(datagram)) link_->send({&datagram, 1});
    }
    return batch.size();
  }

  [[nodiscard]] Endpoint local() const override { return link_->local(); }
  [[nodiscard]] std::size_t datagram_bytes_max() const override {
    return link_->datagram_bytes_max();
  }
  [[nodiscard]] bool secured() const override { return link_->secured(); }
  [[nodiscard]] bool sends_from_local() const override { return link_->sends_from_local(); }
  [[nodiscard]] bool keeps_streams() const override { return link_->keeps_streams(); }
  void open(StreamId stream, const Peer& to) override {
    link_->open(stream, {hooks_.destination(to.endpoint), to.name});
  }
  void write(StreamId stream, SharedBytes bytes) override {
    link_->write(stream, std::move(bytes));
  }
  void finish(StreamId stream) override { link_->finish(stream); }
  void close(StreamId stream) override { link_->close(stream); }
  void reset(StreamId stream) override { link_->reset(stream); }
  void pause(StreamId stream, bool paused) override { link_->pause(stream, paused); }
  bool keep(StreamId stream) override { return link_->keep(stream); }
  [[nodiscard]] std::optional<StreamEnds> ends(StreamId stream) const override {
    return link_->ends(stream);
  }

 private:
  std::unique_ptr<Link> link_;
  const Hooks& hooks_;
};

ProcessLoop::ProcessLoop(VirtualLoop& shared, Duration wall_clock_ahead, Hooks hooks)
    : shared_{shared}, ahead_{wall_clock_ahead}, hooks_{std::move(hooks)} {}

ProcessLoop::~ProcessLoop() = default;

Result<std::unique_ptr<Link>> ProcessLoop::attach(const LinkOptions& options, Sink& sink) {
  sink_ = std::make_unique<WatchedSink>(sink, hooks_);
  auto link = shared_.attach(options, *sink_);
  if (!link) return link.error();
  return std::unique_ptr<Link>{std::make_unique<FaultyLink>(std::move(*link), hooks_)};
}

void ProcessLoop::reschedule(Sink& sink) {
  shared_.reschedule(sink_ != nullptr && sink_->forwards_to(sink) ? *sink_ : sink);
}

}  // namespace gossipod::sim::contract
