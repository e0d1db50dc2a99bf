#include "serf/message_age.h"

#include <cstdint>

#include "swim/gossip/broadcast_number.h"
#include "wire/age.h"
#include "wire/message_id.h"
#include "wire/reader.h"
#include "wire/struct_codec.h"
#include "wire/writer.h"

namespace gossipod::serf {
namespace {

std::uint16_t writer_mark(const Endpoint& writer) {
  return static_cast<std::uint16_t>(swim::broadcast_number(0, writer.address()) + writer.port);
}

std::optional<TimePoint> read_send_time(wire::Reader& in, TimePoint now) {
  return wire::decode_age(now, static_cast<std::uint32_t>(in.unsigned_integer(UINT32_MAX)));
}

}  // namespace

std::size_t Sending::trailer_bytes_max() const { return AgeTrailer::bytes_max + id.size(); }

void append_age(std::string& message, TimePoint now, const Sending& sending, const Endpoint& self) {
  message += wire::write_string([&](wire::Writer& out) {
    out.unsigned_integer(wire::encode_age(now, sending.at)).unsigned_integer(writer_mark(self));
    out.byte(sending.by_multicast ? 1 : 0);
  });
  message += sending.id;
}

std::optional<AgeTrailer> read_age(Bytes rest, TimePoint now, const Endpoint& from) {
  wire::Reader in{rest};
  const auto sent_at = read_send_time(in, now);
  const bool stale = in.unsigned_integer(UINT16_MAX) != writer_mark(from);
  const bool by_multicast = (in.unsigned_integer(INT8_MAX) & 1U) != 0;
  if (!in.ok() || !sent_at) return std::nullopt;
  AgeTrailer trailer{{*sent_at, by_multicast}, stale};
  const Bytes id = rest.subspan(in.consumed());
  if (wire::decode_message_id(id)) trailer.sending.id = as_text(id);
  return trailer;
}

std::string encode_ages(std::span<const std::optional<TimePoint>> times, TimePoint now) {
  return wire::write_string([&](wire::Writer& out) {
    for (const auto& time : times) out.unsigned_integer(wire::encode_age(now, time));
  });
}

SendTimes read_ages(Bytes rest, TimePoint now, std::size_t count) {
  wire::Reader in{rest};
  SendTimes times(count);
  for (auto& time : times) time = read_send_time(in, now);
  return in.ok() ? times : SendTimes(count);
}

}  // namespace gossipod::serf
