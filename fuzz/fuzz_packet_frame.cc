// The frames of packet connections: the result does not depend on how the bytes are split, and a
// frame that was read is written so that it reads the same again.
#include <gossipod/assert.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "fuzz/input.h"
#include "wire/packet_frame.h"

namespace {

using gossipod::Bytes;
using gossipod::LargeBytes;
using gossipod::wire::PacketFrameReader;

// The frames, encoded again, and the final status.
std::pair<LargeBytes, PacketFrameReader::Status> read_frames(Bytes bytes, std::size_t piece_size) {
  PacketFrameReader reader;
  LargeBytes encoded;
  auto status = PacketFrameReader::Status::incomplete;
  gossipod::fuzz::Input input{bytes.data(), bytes.size()};
  while (!input.empty() && status == PacketFrameReader::Status::incomplete) {
    const std::vector<std::uint8_t> copy = input.bytes(piece_size);
    Bytes piece = copy;
    gossipod::wire::PacketFrame frame;
    while ((status = reader.read(piece, frame)) == PacketFrameReader::Status::frame) {
      append_frame(encoded, frame);
    }
    GOSSIPOD_ASSERT(piece.empty() || status != PacketFrameReader::Status::incomplete);
  }
  return {std::move(encoded), status};
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  gossipod::fuzz::Input input{data, size};
  const std::size_t piece_size = input.byte() + 1U;
  const auto whole = read_frames(input.rest(), size);
  GOSSIPOD_ASSERT(read_frames(input.rest(), piece_size) == whole);
  const auto again = read_frames(whole.first, size + 1);
  GOSSIPOD_ASSERT(again.first == whole.first);
  return 0;
}
