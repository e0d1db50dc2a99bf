#include "runtime/virtual/virtual_network.h"

#include <algorithm>
#include <utility>

#include "base/hash.h"
#include "runtime/virtual/virtual_link.h"
#include "runtime/virtual/virtual_stream.h"

namespace gossipod::runtime {
namespace {

struct Later {
  bool operator()(const VirtualEvent& a, const VirtualEvent& b) const {
    return a.at > b.at || (a.at == b.at && a.order > b.order);
  }
};

}  // namespace

VirtualNetwork::VirtualNetwork(const VirtualOptions& options)
    : conditions_{options.seed, options.conditions},
      links_{std::make_unique<VirtualLinks>(*this, std::max<std::size_t>(options.turn_quota, 1))},
      streams_{std::make_unique<VirtualStreams>(*this)} {}

VirtualNetwork::~VirtualNetwork() = default;

// --- Time

void VirtualNetwork::schedule(VirtualEvent event) {
  event.order = next_order_++;
  events_.push_back(event);
  std::ranges::push_heap(events_, Later{});
}

// Returns false if nothing is due within the timeout.
bool VirtualNetwork::advance(Duration timeout) {
  if (pending()) return true;
  TimePoint next = deadlines_.next();
  if (!events_.empty()) next = std::min(next, events_.front().at);
  if (next == never || (next > now_ && next - now_ > timeout)) {
    if (timeout < never - now_) now_ += timeout;
    return false;
  }
  now_ = std::max(now_, next);
  return true;
}

void VirtualNetwork::turn(Duration timeout) {
  if (!advance(timeout)) return;
  handle_events();
  run_tasks();
  run_links();
}

void VirtualNetwork::handle_events() {
  while (!events_.empty() && events_.front().at <= now_) {
    std::ranges::pop_heap(events_, Later{});
    const VirtualEvent event = events_.back();
    events_.pop_back();
    handle(event);
  }
}

void VirtualNetwork::handle(const VirtualEvent& event) {
  switch (event.kind) {
    case VirtualEvent::Kind::packet:
      return links_->arrive(event.index);
    case VirtualEvent::Kind::segment:
      return streams_->arrive(event.index);
    case VirtualEvent::Kind::retry:
      return streams_->retry({event.index, event.generation, event.side});
    case VirtualEvent::Kind::linger:
      return streams_->linger_is_over({event.index, event.generation, event.side});
    case VirtualEvent::Kind::keepalive:
      return streams_->keepalive({event.index, event.generation, event.side});
    case VirtualEvent::Kind::wake: {
      const LinkRef link{event.index, event.generation};
      if (links_->port(link) != nullptr) mark_ready(link);
      return;
    }
  }
}

// Runs the tasks posted so far. They are dequeued one by one, because a task may run the loop.
void VirtualNetwork::run_tasks() {
  for (std::size_t left = tasks_.size(); left > 0 && !tasks_.empty(); --left) {
    const auto task = std::move(tasks_.front());
    tasks_.pop_front();
    task();
  }
}

void VirtualNetwork::run_links() {
  while (deadlines_.next() <= now_) {
    const std::uint32_t slot = deadlines_.top();
    deadlines_.pop();
    mark_ready(links_->occupant(slot));
  }
  for (std::size_t left = ready_.size() - ready_head_; left > 0 && ready_head_ < ready_.size();
       --left) {
    const LinkRef link = ready_[ready_head_++];
    if (ready_head_ == ready_.size()) {
      ready_.clear();
      ready_head_ = 0;
    }
    link_turn(link);
  }
}

void VirtualNetwork::link_turn(LinkRef link) {
  VirtualPort* port = links_->port(link);
  if (port == nullptr) return;
  port->ready = false;
  if (stalled(*port)) return;
  const bool drained = links_->deliver(link);
  streams_->deliver(link);
  if (links_->port(link) == nullptr) return;
  port->sink->on_turn(now_, drained);
  if (links_->port(link) == nullptr) return;
  set_deadline(link);
  if (!drained) mark_ready(link);
}

void VirtualNetwork::drop_tasks() {
  while (!tasks_.empty()) {
    const auto task = std::move(tasks_.front());
    tasks_.pop_front();
  }
}

// --- Links that are ready to run

bool VirtualNetwork::stalled(const VirtualPort& port) const { return now_ < port.stalled_until; }

void VirtualNetwork::mark_ready(LinkRef link) {
  VirtualPort& port = *links_->port(link);
  if (port.ready || stalled(port)) return;  // a stalled link is marked when it wakes
  port.ready = true;
  ready_.push_back(link);
}

void VirtualNetwork::set_deadline(LinkRef link) {
  const VirtualPort* port = links_->port(link);
  const bool idle = port == nullptr || stalled(*port);
  deadlines_.set(link.slot, idle ? never : port->sink->next_deadline());
}

void VirtualNetwork::reschedule(Sink& sink) {
  if (const auto link = links_->of(sink)) set_deadline(*link);
}

void VirtualNetwork::stall(const Endpoint& member, Duration span) {
  const auto link = links_->bound_to(member);
  if (!link) return;
  VirtualPort& port = *links_->port(*link);
  const TimePoint until = span < never - now_ ? now_ + span : never;
  port.stalled_until = std::max(port.stalled_until, until);
  set_deadline(*link);
  VirtualEvent wake{.at = port.stalled_until, .kind = VirtualEvent::Kind::wake};
  wake.index = link->slot;
  wake.generation = link->generation;
  schedule(wake);
}

void VirtualNetwork::trace(const Endpoint& from, const Endpoint& to, Bytes delivered) {
  const auto add = [this](std::uint64_t word) { trace_ = split_mix(trace_ + word); };
  add(static_cast<std::uint64_t>(now().time_since_epoch().count()));
  add(EndpointHash{}(from));
  add(EndpointHash{}(to));
  add(std::hash<std::string_view>{}(as_text(delivered)));
}

}  // namespace gossipod::runtime
