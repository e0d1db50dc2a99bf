#include "wire/codec.h"

#include <gossipod/assert.h>

#include <utility>
#include <variant>

#include "wire/layout.h"

namespace gossipod::wire {
namespace {

constexpr Dialect memberlist{.reads_struct_as_array = true, .rejects_empty_key = true};

// These two are flattened because GCC otherwise leaves calls in them that cost up to 80 %.
template <class M>
[[gnu::flatten]] void write_message(Writer& out, Type type, const M& message) {
  write_value<memberlist>(out.byte(static_cast<std::uint8_t>(type)), message);
}

template <class M>
[[gnu::flatten]] bool read_struct(Reader& in, M& message) {
  message = {};
  Decoder<memberlist>{in}.read(message);
  return in.ok();
}

}  // namespace

void encode(Writer& out, const Ping& message) { write_message(out, Type::ping, message); }
void encode(Writer& out, const IndirectPing& message) {
  write_message(out, Type::indirect_ping, message);
}
void encode(Writer& out, const Ack& message) { write_message(out, Type::ack, message); }
void encode(Writer& out, const Nack& message) {
  if (message.broadcast_id == 0 && message.age == 0) return write_message(out, Type::nack, message);
  const std::int64_t number = message.broadcast_id == 0 ? message.broadcast : 0;
  write_message(out, Type::nack,
                BroadcastMark{number, message.broadcast_id, message.age, message.message_id,
                              message.sender_name});
}
void encode(Writer& out, const Suspect& message) { write_message(out, Type::suspect, message); }
void encode(Writer& out, const Alive& message) { write_message(out, Type::alive, message); }
void encode(Writer& out, const Dead& message) { write_message(out, Type::dead, message); }
void encode(Writer& out, const User& message) {
  out.byte(static_cast<std::uint8_t>(Type::user)).raw(message.payload);
}
void encode(Writer& out, const ErrorReply& message) { write_message(out, Type::error, message); }
void encode(Writer& out, const Message& message) {
  std::visit([&](const auto& one) { encode(out, one); }, message);
}
void encode(Writer& out, const PushPullHeader& header) {
  write_message(out, Type::push_pull, header);
}
void encode(Writer& out, const Record& record) { write_value<memberlist>(out, record); }
[[gnu::flatten]] void encode_compact(Writer& out, const Record& record) {
  out.array(std::tuple_size_v<decltype(fields_of<Record>)>);
  std::apply([&](const auto&... all) { (write_value<memberlist>(out, record.*all.member), ...); },
             fields_of<Record>);
}
void encode(Writer& out, const UserHeader& header) { write_message(out, Type::user, header); }
void encode(Writer& out, const Compressed& message) {
  write_message(out, Type::compressed, message);
}

bool decode(Reader& in, Ping& message) { return read_struct(in, message); }
bool decode(Reader& in, IndirectPing& message) { return read_struct(in, message); }
bool decode(Reader& in, Ack& message) { return read_struct(in, message); }
bool decode(Reader& in, Nack& message) { return read_struct(in, message); }
bool decode(Reader& in, Suspect& message) { return read_struct(in, message); }
bool decode(Reader& in, Alive& message) { return read_struct(in, message); }
bool decode(Reader& in, Dead& message) { return read_struct(in, message); }
bool decode(Reader& in, ErrorReply& message) { return read_struct(in, message); }
bool decode(Reader& in, PushPullHeader& header) { return read_struct(in, header); }
bool decode(Reader& in, Record& record) { return read_struct(in, record); }
bool decode(Reader& in, UserHeader& header) { return read_struct(in, header); }
bool decode(Reader& in, Compressed& message) { return read_struct(in, message); }

std::optional<Record> Records::next() {
  if (left_ == 0) return std::nullopt;
  --left_;
  std::optional<Record> record{std::in_place};
  const bool good = decode(in_, *record);
  GOSSIPOD_ASSERT(good);  // a PushPull holds only what decodes
  return record;
}

}  // namespace gossipod::wire
