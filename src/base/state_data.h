// The memory layout of a State: sorted entries, packed into immutable chunks of a few KiB.
// Successive snapshots share the chunks that did not change.
#pragma once

#include <gossipod/state.h>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <string>
#include <vector>

namespace gossipod {

// One or more entries. Each is a 32-bit header with both sizes, the key and the value.
using StateChunk = std::shared_ptr<const std::string>;

struct State::Data {
  Stamp stamp;
  std::size_t size = 0;
  std::size_t bytes = 0;
  std::vector<StateChunk> chunks;
};

[[nodiscard]] inline std::size_t packed_size(const StateEntry& entry) {
  return sizeof(std::uint32_t) + entry.key.size() + entry.value.size();
}

inline void pack_entry(std::string& chunk, const StateEntry& entry) {
  const auto header = static_cast<std::uint32_t>(entry.value.size() << 8U | entry.key.size());
  chunk.resize(chunk.size() + sizeof header);
  std::memcpy(chunk.data() + chunk.size() - sizeof header, &header, sizeof header);
  chunk.append(entry.key).append(entry.value);
}

[[nodiscard]] inline StateEntry unpack_entry(const std::string& chunk, std::size_t offset) {
  std::uint32_t header = 0;
  std::memcpy(&header, chunk.data() + offset, sizeof header);
  const std::string_view key{chunk.data() + offset + sizeof header, header & 0xffU};
  return {key, {key.data() + key.size(), header >> 8U}};
}

}  // namespace gossipod
