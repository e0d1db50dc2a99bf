#include <gossipod/virtual.h>

#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <memory>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "runtime/virtual/virtual_link.h"
#include "runtime/virtual/virtual_network.h"
#include "runtime/virtual/virtual_stream.h"

namespace gossipod::inline v0 {
namespace {

using runtime::LinkRef;
using runtime::VirtualNetwork;

// Holds the network, so that a link may outlive its loop.
class LinkHandle final : public Link {
 public:
  LinkHandle(std::shared_ptr<VirtualNetwork> network, LinkRef self, const Endpoint& local)
      : network_{std::move(network)}, self_{self}, local_{local} {}
  ~LinkHandle() override { network_->links().detach(self_); }
  LinkHandle(const LinkHandle&) = delete;
  LinkHandle& operator=(const LinkHandle&) = delete;

  [[nodiscard]] Endpoint local() const override { return local_; }
  [[nodiscard]] std::size_t datagram_bytes_max() const override { return limits::udp_payload_max; }
  [[nodiscard]] bool secured() const override { return false; }
  [[nodiscard]] bool sends_from_local() const override { return !local().is_unspecified(); }

  std::size_t send(std::span<const TxDatagram> batch) override {
    return network_->links().send(self_, batch);
  }

  void open(StreamId stream, const Peer& to) override {
    network_->streams().open(self_, stream, to.endpoint);
  }
  void write(StreamId stream, SharedBytes bytes) override {
    network_->streams().write(self_, stream, std::move(bytes));
  }
  void finish(StreamId stream) override { network_->streams().finish(self_, stream); }
  void close(StreamId stream) override { network_->streams().close(self_, stream); }
  void reset(StreamId stream) override { network_->streams().reset(self_, stream); }
  void pause(StreamId stream, bool paused) override {
    network_->streams().pause(self_, stream, paused);
  }
  [[nodiscard]] bool keeps_streams() const override { return true; }
  bool keep(StreamId stream) override {
    network_->streams().keep(self_, stream);
    return true;
  }
  void keep_alive(StreamId stream) override { network_->streams().keep_alive(self_, stream); }
  [[nodiscard]] std::optional<StreamEnds> ends(StreamId stream) const override {
    return network_->streams().ends(self_, stream);
  }

 private:
  std::shared_ptr<VirtualNetwork> network_;
  LinkRef self_;
  Endpoint local_;
};

class DrivenHandle final : public Loop::Turns {
 public:
  DrivenHandle(std::shared_ptr<VirtualNetwork> network, LinkRef self)
      : network_{std::move(network)}, self_{self} {}
  ~DrivenHandle() override { network_->links().detach(self_); }
  DrivenHandle(const DrivenHandle&) = delete;
  DrivenHandle& operator=(const DrivenHandle&) = delete;

 private:
  std::shared_ptr<VirtualNetwork> network_;
  LinkRef self_;
};

class SeededEntropy final : public Entropy {
 public:
  explicit SeededEntropy(std::uint64_t seed) : rng_{seed} {}

  void fill(MutableBytes out) noexcept override {
    std::uint64_t word = 0;
    for (std::size_t i = 0; i < out.size(); ++i) {
      if (i % sizeof word == 0) word = rng_.next();
      out[i] = static_cast<std::uint8_t>(word);
      word >>= 8;
    }
  }

 private:
  Rng rng_;
};

}  // namespace

struct VirtualLoop::Impl {
  explicit Impl(const VirtualOptions& options)
      : network{std::make_shared<VirtualNetwork>(options)}, entropy{~options.seed} {}

  [[nodiscard]] Endpoint bound(const Endpoint& member) const {
    return network->conditions().binding_of(member);
  }
  // A link on a wildcard dials from that address, and accepts at the one that it advertises.
  [[nodiscard]] std::vector<Endpoint> stream_ends(const Endpoint& member) const {
    if (bound(member) == member) return {member};
    return {member, bound(member)};
  }

  std::shared_ptr<VirtualNetwork> network;
  SeededEntropy entropy;
};

VirtualLoop::VirtualLoop(const VirtualOptions& options) : impl_{std::make_unique<Impl>(options)} {}

// A task may own a link, and links hold the network that holds the tasks.
VirtualLoop::~VirtualLoop() { impl_->network->drop_tasks(); }

Result<std::unique_ptr<Link>> VirtualLoop::attach(const LinkOptions& options, Sink& sink) {
  const auto attached = impl_->network->links().attach(options, sink);
  if (!attached) return attached.error();
  const Endpoint local = impl_->network->links().port(*attached)->local;
  return std::unique_ptr<Link>{std::make_unique<LinkHandle>(impl_->network, *attached, local)};
}

// On an address that is nobody's: 100::/64 is for what is to be discarded (RFC 6666).
std::unique_ptr<Loop::Turns> VirtualLoop::drive(Sink& sink) {
  LinkOptions nowhere;
  nowhere.bind.ip[0] = 1;
  const auto attached = impl_->network->links().attach(nowhere, sink);
  GOSSIPOD_ASSERT(attached);  // tens of thousands of ports there
  return std::make_unique<DrivenHandle>(impl_->network, *attached);
}

TimePoint VirtualLoop::now() const { return impl_->network->now(); }
std::optional<Duration> VirtualLoop::wall_clock_ahead() const { return Duration::zero(); }
void VirtualLoop::turn(Duration timeout) { impl_->network->turn(timeout); }
void VirtualLoop::post(std::function<void()> task) { impl_->network->post(std::move(task)); }
void VirtualLoop::reschedule(Sink& sink) { impl_->network->reschedule(sink); }

Result<void> VirtualLoop::watch(int, Interest, std::function<void(Interest)>) {
  return Error{Errc::unsupported, "watch", "descriptors cannot be watched in virtual time"};
}
void VirtualLoop::unwatch(int) {}
bool VirtualLoop::can_watch() const { return false; }

Entropy& VirtualLoop::entropy() { return impl_->entropy; }
bool VirtualLoop::turned_by_caller() const { return true; }
std::string_view VirtualLoop::body() const { return "virtual"; }

void VirtualLoop::on_advertised(const Endpoint& bound, const Endpoint& advertised) {
  impl_->network->conditions().set_advertised(bound, advertised);
}

void VirtualLoop::run_for(Duration span) {
  const TimePoint until = now() + span;
  while (now() < until) turn(until - now());
}

void VirtualLoop::set_conditions(const VirtualConditions& conditions) {
  impl_->network->conditions().set_conditions(conditions);
}
void VirtualLoop::cut(const Endpoint& from, const Endpoint& to) {
  impl_->network->conditions().cut(from, to);
}
void VirtualLoop::cut_datagrams(const Endpoint& from, const Endpoint& to) {
  impl_->network->conditions().cut_datagrams(from, to);
}
void VirtualLoop::cut_streams(const Endpoint& from, const Endpoint& to) {
  impl_->network->conditions().cut_streams(from, to);
}
void VirtualLoop::reject_streams(const Endpoint& from, const Endpoint& to) {
  impl_->network->conditions().reject_streams(from, to);
}
void VirtualLoop::cut_both_ways(const Endpoint& one, const Endpoint& other) {
  cut(one, other);
  cut(other, one);
}
void VirtualLoop::heal(const Endpoint& from, const Endpoint& to) {
  impl_->network->conditions().heal(from, to);
}
void VirtualLoop::set_group(const Endpoint& member, std::uint32_t group) {
  impl_->network->conditions().set_group(member, group);
}
void VirtualLoop::heal_all() { impl_->network->conditions().heal_all(); }
void VirtualLoop::stall(const Endpoint& member, Duration span) {
  impl_->network->stall(impl_->bound(member), span);
}
void VirtualLoop::kill(const Endpoint& member) {
  impl_->network->links().kill(impl_->bound(member));
}
void VirtualLoop::lose_host(const Endpoint& member) {
  impl_->network->conditions().set_down(member, true);
  for (const Endpoint& end : impl_->stream_ends(member)) impl_->network->streams().lose_all(end);
  kill(member);
}
void VirtualLoop::boot_host(const Endpoint& member) {
  impl_->network->conditions().set_down(member, false);
}
void VirtualLoop::forget_flows(const Endpoint& member, VirtualUnknownFlow then) {
  for (const Endpoint& end : impl_->stream_ends(member)) {
    impl_->network->streams().forget_flows(end, then);
  }
}
void VirtualLoop::set_flow_timeout(const Endpoint& member, Duration idle, VirtualUnknownFlow then) {
  impl_->network->conditions().set_flow_timeout(member, {idle, then});
}
void VirtualLoop::set_proxy(const Endpoint& member, VirtualProxy proxy) {
  impl_->network->conditions().set_proxy(member, proxy);
}
void VirtualLoop::set_proxy_state(const Endpoint& member, VirtualProxyState state) {
  if (state == VirtualProxyState::stopped) {
    for (const Endpoint& end : impl_->stream_ends(member)) {
      impl_->network->streams().close_flows(end);
    }
  }
  impl_->network->conditions().set_proxy_state(member, state);
}
void VirtualLoop::set_nat(const Endpoint& member, const Endpoint& outside) {
  impl_->network->conditions().set_nat(member, outside);
}
void VirtualLoop::set_delay(const Endpoint& member, Duration one_way) {
  impl_->network->conditions().set_delay(member, one_way);
}

void VirtualLoop::set_bottlenecks(const Endpoint& member, const VirtualBottleneck& outgoing,
                                  const VirtualBottleneck& incoming) {
  impl_->network->links().bottlenecks().set(member, outgoing, incoming);
}

std::uint64_t VirtualLoop::trace_hash() const { return impl_->network->trace_hash(); }
const VirtualTally& VirtualLoop::tally() const { return impl_->network->links().tally(); }
VirtualKeptStreams VirtualLoop::kept_streams(const Endpoint& member) const {
  return impl_->network->streams().kept_streams(impl_->bound(member));
}

}  // namespace gossipod::inline v0
