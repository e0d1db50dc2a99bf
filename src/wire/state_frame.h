// The messages of replicated state: frames in the field K of a nack, and the request and response
// of a pull in the fields P and K of a TCP ping and its ack. Each is a sequence of msgpack values;
// see docs/wire.md.
//
// Decoders validate the whole message, including the limits of the protocol, and return views into
// their input. Encoders write into a Writer, whose needed() gives the size.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/endpoint.h>
#include <gossipod/state.h>

#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "base/state_editor.h"
#include "wire/writer.h"

namespace gossipod::wire {

inline constexpr std::uint64_t generation_limit = std::uint64_t{1} << 63U;
// The version that ends a generation, because its owner now runs without replicated state.
inline constexpr std::uint64_t closed_version = UINT64_MAX;
[[nodiscard]] constexpr bool is_closed(Stamp stamp) { return stamp.version == closed_version; }
inline constexpr std::size_t pull_entries_max = 16'384;

// The address tells a member from another process that uses its name.
struct StateSender {
  std::string_view name{};
  Endpoint endpoint{};
};

struct StateRecord {
  enum class Kind : std::uint8_t {
    notice = 0,    // only says that the stamp exists
    snapshot = 1,  // `changes` is the whole map
    delta = 2,     // `changes` has the final value of each key that changed after version `base`
  };
  Kind kind = Kind::notice;
  std::string_view owner{};
  Stamp stamp{};
  std::uint32_t bytes = 0;  // State::bytes() at that stamp
  std::uint64_t base = 0;
  std::vector<KeyChange> changes{};  // sorted by key
};

// From an owner, at `endpoint`, to one reader.
struct UpdateFrame {
  Endpoint endpoint{};
  StateRecord record{};
  std::uint16_t time_ms = 0;  // the owner's clock, which the ack repeats
};

// The reader's response: the highest stamp that it has heard of for that owner. Without a stamp, it
// asks for an update, because its pull does not get through.
struct UpdateAck {
  StateSender reader{};
  Stamp stamp{};
  std::uint16_t time_ms = 0;
  bool lacks_map = false;  // it does not hold the map at that stamp, and wants it
  Stamp held{};            // only without a stamp: that of its map, if it has one
};

using StateFrame = std::variant<UpdateFrame, UpdateAck>;

struct PullEntry {
  enum class Holds : std::uint8_t {
    nothing = 0,  // wants a map from `stamp` on
    map = 1,      // wants what is newer
    stamp = 2,    // wants only a notice of what is newer
  };
  std::string_view owner{};
  Stamp stamp{};
  Holds holds = Holds::nothing;
};

struct PullRequest {
  StateSender sender{};
  std::uint64_t digest = 0;
  std::vector<PullEntry> entries{};
};

struct PullResponse {
  enum class Status : std::uint8_t { same_digest = 0, other_digest = 1, busy = 2 };
  Status status = Status::same_digest;
  std::uint32_t covered = 0;  // the number of leading entries of the request that were considered
  std::vector<StateRecord> records{};
  std::vector<std::uint32_t> stateless{};  // indexes of entries whose members run without state
};

void encode(Writer& out, const StateRecord& record);
void encode(Writer& out, const UpdateFrame& frame);
void encode(Writer& out, const UpdateAck& ack);
void encode(Writer& out, const PullRequest& request);
void encode(Writer& out, const PullResponse& response);

[[nodiscard]] std::optional<StateFrame> decode_state_frame(Bytes bytes);
[[nodiscard]] std::optional<PullRequest> decode_pull_request(Bytes bytes);
[[nodiscard]] std::optional<PullResponse> decode_pull_response(Bytes bytes);

}  // namespace gossipod::wire
