#include "process_loop.h"

#include <utility>

#include "runtime/link_decorator.h"

namespace gossipod::sim::contract {

class ProcessLoop::FaultyLink final : public runtime::LinkDecorator {
 public:
  FaultyLink(Sink& node, ProcessLoop& loop) : LinkDecorator{node}, loop_{loop} {
    loop_.link_ = this;
  }
  ~FaultyLink() override { loop_.link_ = nullptr; }

  [[nodiscard]] bool belongs_to(const Sink& node) const { return &node == &sink(); }

  std::size_t send(std::span<const TxDatagram> batch) override {
    for (TxDatagram datagram : batch) {
      datagram.to.endpoint = hooks_.destination(datagram.to.endpoint);
      if (hooks_.fits(datagram)) link().send({&datagram, 1});
    }
    return batch.size();
  }
  void open(StreamId stream, const Peer& to) override {
    link().open(stream, {hooks_.destination(to.endpoint), to.name});
  }

  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override {
    for (RxDatagram& datagram : batch) datagram.arrival.from = hooks_.source(datagram.arrival.from);
    sink().on_packets(now, batch);
  }
  void on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) noexcept override {
    sink().on_stream_accepted(now, stream, hooks_.stream_source(from));
  }
  void on_turn(TimePoint now, bool drained) noexcept override {
    sink().on_turn(now, drained);
    hooks_.on_turn();
  }

 private:
  ProcessLoop& loop_;
  const Hooks& hooks_ = loop_.hooks_;
};

ProcessLoop::ProcessLoop(VirtualLoop& shared, Duration wall_clock_ahead, Hooks hooks)
    : shared_{shared}, ahead_{wall_clock_ahead}, hooks_{std::move(hooks)} {}

ProcessLoop::~ProcessLoop() = default;

Result<std::unique_ptr<Link>> ProcessLoop::attach(const LinkOptions& options, Sink& sink) {
  auto faulty = std::make_unique<FaultyLink>(sink, *this);
  auto link = shared_.attach(options, *faulty);
  if (!link) return link.error();
  faulty->own(std::move(*link));
  return std::unique_ptr<Link>{std::move(faulty)};
}

void ProcessLoop::reschedule(Sink& sink) {
  shared_.reschedule(link_ != nullptr && link_->belongs_to(sink) ? *link_ : sink);
}

}  // namespace gossipod::sim::contract
