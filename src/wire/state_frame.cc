#include "wire/state_frame.h"

#include <gossipod/limits.h>

#include <utility>

#include "wire/endpoint_codec.h"

namespace gossipod::wire {
namespace {

enum StateFrameType : std::uint8_t { update_frame = 0, update_ack = 1 };

void write_stamp(Writer& out, Stamp stamp) {
  out.unsigned_integer(stamp.generation).unsigned_integer(stamp.version);
}

Stamp read_stamp(Reader& in) {
  const std::uint64_t generation = in.unsigned_integer(generation_limit - 1);
  return {generation, in.unsigned_integer(UINT64_MAX)};
}

std::string_view read_bounded_text(Reader& in, std::size_t bytes_max) {
  const std::string_view text = in.text();
  if (text.empty() || text.size() > bytes_max) in.reject();
  return text;
}

void write_sender(Writer& out, const StateSender& sender) {
  write_endpoint(out.text(sender.name), sender.endpoint);
}

StateSender read_sender(Reader& in) {
  const std::string_view name = read_bounded_text(in, limits::name_bytes_max);
  return {name, read_endpoint(in)};
}

template <class Enum>
Enum read_enum(Reader& in, Enum last) {
  return static_cast<Enum>(in.unsigned_integer(static_cast<std::uint64_t>(last)));
}

void read_changes(Reader& in, StateRecord& record) {
  const bool whole = record.kind == StateRecord::Kind::snapshot;
  // A delta may erase all keys and set as many others.
  const std::uint64_t count = in.unsigned_integer((whole ? 1 : 2) * limits::state_keys_max);
  std::size_t bytes = 0;
  while (in.ok() && record.changes.size() < count) {
    KeyChange change{read_bounded_text(in, limits::state_key_bytes_max), std::nullopt};
    if (!in.nil()) {
      change.value = in.text();
      if (change.value->size() > limits::state_value_bytes_max) in.reject();
      bytes += change.key.size() + change.value->size();
    } else if (whole) {
      in.reject();
    }
    if (!record.changes.empty() && change.key <= record.changes.back().key) in.reject();
    record.changes.push_back(change);
  }
  if (whole ? bytes != record.bytes : bytes > record.bytes) in.reject();
}

StateRecord read_record(Reader& in) {
  StateRecord record;
  record.kind = read_enum(in, StateRecord::Kind::delta);
  record.owner = read_bounded_text(in, limits::name_bytes_max);
  record.stamp = read_stamp(in);
  record.bytes = static_cast<std::uint32_t>(in.unsigned_integer(limits::state_map_bytes_max));
  if (record.stamp.generation == 0) in.reject();
  if (record.kind == StateRecord::Kind::notice) return record;
  if (is_closed(record.stamp)) in.reject();
  if (record.kind == StateRecord::Kind::delta) {
    record.base = in.unsigned_integer(UINT64_MAX);
    if (record.base >= record.stamp.version) in.reject();
  }
  read_changes(in, record);
  return record;
}

// Later releases may append values to a message, so the rest of the input is ignored.
template <class Message>
std::optional<Message> if_valid(const Reader& in, Message message) {
  if (!in.ok()) return std::nullopt;
  return message;
}

}  // namespace

void encode(Writer& out, const StateRecord& record) {
  write_stamp(out.byte(static_cast<std::uint8_t>(record.kind)).text(record.owner), record.stamp);
  out.unsigned_integer(record.bytes);
  if (record.kind == StateRecord::Kind::notice) return;
  if (record.kind == StateRecord::Kind::delta) out.unsigned_integer(record.base);
  out.unsigned_integer(record.changes.size());
  for (const KeyChange& change : record.changes) {
    out.text(change.key);
    if (change.value) {
      out.text(*change.value);
    } else {
      out.nil();
    }
  }
}

void encode(Writer& out, const UpdateFrame& frame) {
  write_endpoint(out.byte(update_frame), frame.endpoint);
  encode(out, frame.record);
  out.unsigned_integer(frame.time_ms);
}

void encode(Writer& out, const UpdateAck& ack) {
  write_sender(out.byte(update_ack), ack.reader);
  write_stamp(out, ack.stamp);
  out.unsigned_integer(ack.time_ms).byte(ack.lacks_map ? 1 : 0);
  if (ack.stamp == Stamp{}) write_stamp(out, ack.held);
}

void encode(Writer& out, const PullRequest& request) {
  write_sender(out, request.sender);
  out.unsigned_integer(request.digest).unsigned_integer(request.entries.size());
  for (const PullEntry& entry : request.entries) {
    write_stamp(out.text(entry.owner), entry.stamp);
    out.byte(static_cast<std::uint8_t>(entry.holds));
  }
}

void encode(Writer& out, const PullResponse& response) {
  out.byte(static_cast<std::uint8_t>(response.status)).unsigned_integer(response.covered);
  out.unsigned_integer(response.records.size());
  for (const StateRecord& record : response.records) encode(out, record);
  if (response.stateless.empty()) return;
  out.unsigned_integer(response.stateless.size());
  for (const std::uint32_t index : response.stateless) out.unsigned_integer(index);
}

std::optional<StateFrame> decode_state_frame(Bytes bytes) {
  Reader in{bytes};
  if (read_enum(in, update_ack) == update_ack) {
    const StateSender reader = read_sender(in);
    const Stamp stamp = read_stamp(in);
    const auto time_ms = static_cast<std::uint16_t>(in.unsigned_integer(UINT16_MAX));
    UpdateAck ack{reader, stamp, time_ms, in.unsigned_integer(1) == 1};
    if (stamp == Stamp{} && in.consumed() < bytes.size()) ack.held = read_stamp(in);
    return if_valid<StateFrame>(in, ack);
  }
  UpdateFrame frame{.endpoint = read_endpoint(in)};
  frame.record = read_record(in);
  frame.time_ms = static_cast<std::uint16_t>(in.unsigned_integer(UINT16_MAX));
  return if_valid<StateFrame>(in, std::move(frame));
}

std::optional<PullRequest> decode_pull_request(Bytes bytes) {
  Reader in{bytes};
  PullRequest request{.sender = read_sender(in)};
  request.digest = in.unsigned_integer(UINT64_MAX);
  const std::uint64_t count = in.unsigned_integer(pull_entries_max);
  while (in.ok() && request.entries.size() < count) {
    PullEntry& entry = request.entries.emplace_back();
    entry.owner = read_bounded_text(in, limits::name_bytes_max);
    entry.stamp = read_stamp(in);
    entry.holds = read_enum(in, PullEntry::Holds::stamp);
  }
  return if_valid(in, std::move(request));
}

std::optional<PullResponse> decode_pull_response(Bytes bytes) {
  if (bytes.size() > 2 * limits::state_response_bytes_max) return std::nullopt;
  Reader in{bytes};
  PullResponse response{.status = read_enum(in, PullResponse::Status::busy)};
  response.covered = static_cast<std::uint32_t>(in.unsigned_integer(pull_entries_max));
  const std::uint64_t count = in.unsigned_integer(response.covered);
  while (in.ok() && response.records.size() < count) response.records.push_back(read_record(in));
  const bool has_more = in.ok() && in.consumed() < bytes.size();
  const std::uint64_t stateless = has_more ? in.unsigned_integer(response.covered) : 0;
  while (in.ok() && response.stateless.size() < stateless) {
    response.stateless.push_back(
        static_cast<std::uint32_t>(in.unsigned_integer(response.covered - 1)));
  }
  return if_valid(in, std::move(response));
}

}  // namespace gossipod::wire
