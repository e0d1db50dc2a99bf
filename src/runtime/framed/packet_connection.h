// PacketConnection: one TCP or TLS connection that carries packets. It writes and reads their
// frames, and notices when the peer stops answering.
//
// After an outage, TCP may take as long again to retransmit, and it cannot see that a firewall has
// forgotten the connection. So if packets stay unanswered, the next one comes with an echo request.
// Without a reply the connection is overdue, and the pool looks for a better one.
//
// Threads: the loop's.
#pragma once

#include <gossipod/link.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/framed/sender_clock.h"
#include "wire/packet_frame.h"

namespace gossipod::runtime {

// What the frames of a node say about their sender.
struct FrameSender {
  std::string_view address;
  std::uint64_t clock_base = 0;  // random, so that a stranger does not learn the uptime
};

class PacketConnection {
 public:
  enum class State : std::uint8_t { connecting, handshake, greeting, ready };

  PacketConnection(StreamId stream, const Endpoint& other_end, TimePoint now)
      : id{stream}, remote{other_end}, began{now}, used_at{now} {}

  // --- Output, which waits for flush()
  void add_mark() { output_.push_back(wire::framing_mark); }
  // Returns false if too much is unwritten. `sent_at` is when the protocol wrote the packet.
  [[nodiscard]] bool add_packet(TimePoint now, const FrameSender& self, Bytes packet,
                                TimePoint sent_at);
  void add_echo_request(TimePoint now, const FrameSender& self);
  [[nodiscard]] std::size_t unflushed() const { return output_.size(); }
  void flush(Link& link);
  void on_written() { unwritten_ = 0; }

  // --- Input
  // Handles a frame's header and any echo. Returns false if its sender is no address. `clock` is
  // the time at this moment.
  [[nodiscard]] bool on_frame(TimePoint clock, const FrameSender& self,
                              const wire::PacketFrame& frame);
  [[nodiscard]] const Endpoint& sender() const { return sender_; }  // of the last frame
  [[nodiscard]] Duration delay() const { return delay_; }           // of the last frame

  [[nodiscard]] bool has_answered() const { return !sender_text_.empty(); }
  [[nodiscard]] TimePoint unanswered_since() const { return unanswered_since_; }  // or never
  [[nodiscard]] bool is_overdue(TimePoint now) const;

  const StreamId id;
  const Endpoint remote;  // what was dialed, or the real source
  const TimePoint began;
  wire::PacketFrameReader reader;
  TimePoint used_at;
  TimePoint expires_at = never;
  Duration slowness{};  // the round trip of a slow member; an echo cannot tell it from a pause
  State state = State::connecting;
  bool is_tls = false;
  bool is_one_way = false;  // the peer is Alertmanager, which only reads what it has accepted
  bool is_retired = false;  // another route is used, but the peer's last packets may still come
  bool has_carried_packets = false;
  std::optional<Endpoint> route;   // the member whose packets it carries, or is dialed for
  std::optional<Endpoint> proven;  // inbound: the sender of a packet that the protocol accepted
  // Of a fallback connection: identifies it in the trials of UDP.
  std::uint64_t token = 0;
  TimePoint trial_at = never;

 private:
  void add(const FrameSender& self, wire::PacketFrame frame, TimePoint sent_at);
  [[nodiscard]] bool has_room() const;
  [[nodiscard]] bool read_sender(std::string_view text);

  LargeBytes output_;
  std::size_t unwritten_ = 0;
  std::string sender_text_;
  Endpoint sender_;
  SenderClock clock_;
  Duration delay_{};
  Duration round_trip_{};
  TimePoint unanswered_since_ = never;
  TimePoint asked_at_ = never;
  TimePoint check_clock_from_ = TimePoint::min();
};

using PacketConnections = std::map<std::uint32_t, PacketConnection>;  // by StreamId

}  // namespace gossipod::runtime
