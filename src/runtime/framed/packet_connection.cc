#include "runtime/framed/packet_connection.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <utility>

#include "wire/little_endian.h"

namespace gossipod::runtime {
namespace {

constexpr Duration echo_after = std::chrono::milliseconds{150};  // of unanswered packets
constexpr Duration echo_timeout = std::chrono::seconds{1};       // beyond two round trips
constexpr Duration echo_round_trip_max = std::chrono::milliseconds{500};
constexpr Duration suspicious_delay = std::chrono::milliseconds{250};
// An echo's payload is the time of the request, and on a fallback connection its token.
constexpr std::size_t echo_field_bytes = sizeof(std::uint64_t);
constexpr std::size_t frame_header_bytes_max = 96;

}  // namespace

void PacketConnection::add(const FrameSender& self, wire::PacketFrame frame, TimePoint sent_at) {
  // A client that has sent no valid packet learns nothing from its echoes.
  frame.sender = id.incoming() && !proven ? "0.0.0.0:0" : self.address;
  if (!is_one_way) frame.sent_at = self.clock_base + microseconds_of(sent_at);
  if (output_.empty()) reserve(output_, frame.payload.size() + 2 * frame_header_bytes_max);
  wire::append_frame(output_, frame);
}

bool PacketConnection::has_room() const {
  return unwritten_ + output_.size() < limits::packets_unwritten_bytes_max;
}

bool PacketConnection::add_packet(TimePoint now, const FrameSender& self, Bytes packet,
                                  TimePoint sent_at) {
  used_at = now;
  unanswered_since_ = std::min(unanswered_since_, now);
  if (!is_one_way && asked_at_ == never && now - unanswered_since_ >= echo_after) {
    add_echo_request(now, self);
  }
  if (!has_room()) return false;
  add(self, {.kind = wire::PacketFrame::Kind::packet, .payload = packet}, sent_at);
  return true;
}

void PacketConnection::add_echo_request(TimePoint now, const FrameSender& self) {
  asked_at_ = std::min(asked_at_, now);
  if (!has_room()) return;
  std::array<std::uint8_t, 2 * echo_field_bytes> fields{};
  const MutableBytes payload =
      MutableBytes{fields}.first(token != 0 ? fields.size() : echo_field_bytes);
  wire::write_little_endian(payload.first(echo_field_bytes),
                            self.clock_base + microseconds_of(now));
  wire::write_little_endian(payload.subspan(echo_field_bytes), token);
  add(self, {.kind = wire::PacketFrame::Kind::echo_request, .payload = payload}, now);
}

void PacketConnection::flush(Link& link) {
  if (output_.empty()) return;
  unwritten_ += output_.size();
  link.write(id, std::make_shared<const LargeBytes>(std::exchange(output_, {})));
}

bool PacketConnection::is_overdue(TimePoint now) const {
  return asked_at_ != never &&
         now - asked_at_ >= echo_timeout + 2 * std::max(round_trip_, slowness);
}

// Alertmanager sends the address that it listens on, which may be a wildcard.
bool PacketConnection::read_sender(std::string_view text) {
  if (has_answered() && text == sender_text_) return true;
  const auto parts = parse_host_port(text);
  const auto address =
      parts && parts->port ? Endpoint::from_ip(parts->host, *parts->port) : std::nullopt;
  if (!address) return false;
  sender_text_ = text;
  sender_ = *address;
  if (sender_.is_unspecified()) sender_.ip = remote.ip;
  return true;
}

bool PacketConnection::on_frame(TimePoint clock, const FrameSender& self,
                                const wire::PacketFrame& frame) {
  using Kind = wire::PacketFrame::Kind;
  if (!read_sender(frame.sender)) return false;
  used_at = clock;
  unanswered_since_ = asked_at_ = never;
  delay_ = Duration{0};
  if (is_one_way || !frame.sent_at) return true;

  const Bytes payload = frame.payload;
  if (frame.kind == Kind::echo_request && payload.size() <= 2 * echo_field_bytes && has_room()) {
    if (id.incoming() && payload.size() == 2 * echo_field_bytes) {
      token = wire::read_little_endian(payload.last(echo_field_bytes));
    }
    add(self, {.kind = Kind::echo_reply, .payload = payload}, clock);
  } else if (frame.kind == Kind::echo_reply && payload.size() >= echo_field_bytes) {
    const std::uint64_t requested_at =
        wire::read_little_endian(payload.first(echo_field_bytes)) - self.clock_base;
    const std::uint64_t took = std::min<std::uint64_t>(
        microseconds_of(clock) - requested_at, echo_round_trip_max / std::chrono::microseconds{1});
    round_trip_ = std::chrono::microseconds{took};
    clock_.on_reply(requested_at, *frame.sent_at);
  }
  delay_ = clock_.delay_of(clock, *frame.sent_at);
  if (delay_ >= suspicious_delay && frame.kind == Kind::packet && clock >= check_clock_from_) {
    check_clock_from_ = clock + echo_timeout;
    add_echo_request(clock, self);
  }
  return true;
}

}  // namespace gossipod::runtime
