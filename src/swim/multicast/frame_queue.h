// FrameQueue: the frames that this node sends as a receiver or a relay. They go out before its own
// messages, so that acks do not wait behind data.
#pragma once

#include <gossipod/limits.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "swim/common/fifo.h"
#include "swim/members/node_view.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim {

// A frame in the caller's buffer.
struct WrittenFrame {
  Endpoint to{};
  IdentityRef peer{};  // the member at `to`, if known
  std::size_t bytes = 0;
  bool in_run = false;  // see FrameRun
};

// The size of a frame with the label, checksum and encryption around it.
[[nodiscard]] inline std::size_t datagram_bytes(const Context& context, std::size_t frame_bytes) {
  return frame_bytes + context.config.packet_bytes - context.packet_room;
}

class FrameQueue : private NodeView {
 public:
  FrameQueue(Context& context, const MemberTable& table) : NodeView{context, table} {}

  // Queues the frame that `write` puts into a wire::FrameWriter. With `relay_to`, the member at
  // `to` is asked to forward it there. The datagram is at least `reduction` bytes shorter than
  // `packet_bytes`.
  template <class Write>
  void add(TimePoint now, const Endpoint& to, const std::optional<Endpoint>& relay_to, Write write,
           std::size_t reduction = 0) {
    if (frames_.size() >= limits::multicast_replies_max) return context_.drop_overload(now);
    std::vector<std::uint8_t> bytes(context_.packet_room - reduction);
    wire::FrameWriter frame{bytes, relay_to};
    write(frame);
    bytes.resize(frame.finish());
    frames_.push({to, std::move(bytes)});
  }

  [[nodiscard]] bool empty() const { return frames_.empty(); }
  [[nodiscard]] std::optional<WrittenFrame> poll(MutableBytes out) {
    while (const auto frame = frames_.pop()) {
      if (frame->bytes.empty() || frame->bytes.size() > out.size()) {
        context_.reporter.count(Counter::packets_not_sent);
        continue;
      }
      std::ranges::copy(frame->bytes, out.begin());
      const auto member = table_.find(frame->to);
      return WrittenFrame{frame->to, member ? table_[*member].identity : IdentityRef{},
                          frame->bytes.size()};
    }
    return std::nullopt;
  }

 private:
  struct Queued {
    Endpoint to;
    std::vector<std::uint8_t> bytes;
  };

  Fifo<Queued, 256> frames_;
};

}  // namespace gossipod::swim
