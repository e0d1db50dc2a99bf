// VirtualLinks: who is bound where in the virtual network, and the datagrams between them.
//
// Threads: one. The memory of packets is kept and used again.
#pragma once

#include <gossipod/link.h>
#include <gossipod/loop.h>
#include <gossipod/virtual.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "base/slots.h"
#include "runtime/virtual/bottlenecks.h"
#include "runtime/virtual/endpoint_hash.h"
#include "runtime/virtual/virtual_network.h"

namespace gossipod::runtime {

struct VirtualPort {
  static constexpr std::uint32_t none = ~0u;

  Endpoint local;
  Sink* sink = nullptr;  // null: killed, or nobody there
  std::uint32_t generation = 0;
  bool has_datagrams = true;
  std::size_t inbox_bytes_max = 0;
  std::size_t inbox_bytes = 0;
  std::uint32_t inbox_head = none;  // packets
  std::uint32_t inbox_tail = none;
  bool ready = false;  // waits for its turn
  TimePoint stalled_until = TimePoint::min();
  std::map<std::uint32_t, EndRef> streams;  // by StreamId
  std::vector<EndRef> eventful;             // streams about which there is something to tell
  std::uint32_t next_incoming = 1;
};

class VirtualLinks {
 public:
  VirtualLinks(VirtualNetwork& network, std::size_t turn_quota);

  Result<LinkRef> attach(const LinkOptions& options, Sink& sink);
  void detach(LinkRef link);
  void kill(const Endpoint& member);
  std::size_t send(LinkRef link, std::span<const TxDatagram> batch);

  // Null if it is gone.
  [[nodiscard]] VirtualPort* port(LinkRef link);
  [[nodiscard]] LinkRef occupant(std::uint32_t slot) const {
    return {slot, ports_[slot]->generation};
  }
  // Who gets what is sent there.
  [[nodiscard]] std::optional<LinkRef> find(const Endpoint& endpoint) const;
  // Who is bound to exactly that.
  [[nodiscard]] std::optional<LinkRef> bound_to(const Endpoint& endpoint) const;
  [[nodiscard]] std::optional<LinkRef> of(const Sink& sink) const;
  [[nodiscard]] const VirtualTally& tally() const { return tally_; }
  [[nodiscard]] Bottlenecks& bottlenecks() { return bottlenecks_; }

  // --- From the network
  void arrive(std::uint32_t packet);
  // Hands the link's sink what is in its inbox; false if the quota left some for the next turn.
  bool deliver(LinkRef link);

 private:
  struct Packet {
    Endpoint from;
    Endpoint to;
    TimePoint arrived;
    std::vector<std::uint8_t> bytes;
    std::uint32_t next = VirtualPort::none;  // in an inbox
  };

  void unbind(LinkRef link);
  [[nodiscard]] Result<Endpoint> choose_port(Endpoint wanted);
  void launch(const Endpoint& from, const Endpoint& to, Bytes bytes);

  VirtualNetwork& network_;
  std::size_t turn_quota_;
  VirtualTally tally_;
  Bottlenecks bottlenecks_;

  Slots<std::unique_ptr<VirtualPort>> ports_;  // by slot
  std::unordered_map<Endpoint, LinkRef, EndpointHash> bound_;
  std::unordered_map<const Sink*, LinkRef> sinks_;  // only searched
  std::size_t wildcards_ = 0;
  std::uint16_t next_port_ = 0;

  Slots<Packet> packets_;
  std::vector<RxDatagram> batch_;  // scratch of deliver
  std::vector<std::uint32_t> batch_packets_;
};

}  // namespace gossipod::runtime
