// Parses the input as RPC requests and responses. Requests must not depend on how the input is
// fragmented, and both must survive an encode and decode round trip.
#include <gossipod/assert.h>

#include "app/agent/rpc/request_reader.h"

namespace {

using namespace gossipod;
using namespace gossipod::app;
using namespace gossipod::app::agent::rpc;

std::string rewritten_requests(std::string_view bytes, std::size_t piece, std::size_t bytes_max) {
  RequestReader reader;
  std::string written;
  for (std::size_t at = 0; at < bytes.size(); at += piece) {
    reader.append(bytes.substr(at, piece));
    while (true) {
      const auto next = reader.next(bytes_max);
      if (!next) return written;
      if (!*next) break;
      const auto write = [&]<class Body>(const Body& body) {
        RequestHeader header{.seq = (*next)->seq};
        if constexpr (!std::same_as<Body, UnknownRequest>) header.command = Body::command;
        written += encode(header, body);
      };
      std::visit(write, (*next)->body);
    }
  }
  return written;
}

template <class Response>
void check_response(Bytes bytes) {
  Response first, second;
  if (!decode(bytes, first)) return;
  const std::string written = encode(first);
  GOSSIPOD_ASSERT(decode(as_bytes(written), second) && encode(second) == written);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  constexpr std::size_t bytes_max = 1024;
  const Bytes bytes{data, size};
  const std::string whole = rewritten_requests(as_text(bytes), size, bytes_max);
  GOSSIPOD_ASSERT(rewritten_requests(as_text(bytes), 1 + size % 7, bytes_max) == whole);
  GOSSIPOD_ASSERT(rewritten_requests(whole, whole.size(), SIZE_MAX) == whole);

  check_response<ResponseHeader>(bytes);
  check_response<MembersResponse>(bytes);
  check_response<KeyResponse>(bytes);
  check_response<StatsResponse>(bytes);
  check_response<CoordinateResponse>(bytes);
  check_response<EventRecord>(bytes);
  check_response<QueryRecord>(bytes);
  return 0;
}
