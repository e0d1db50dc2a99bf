// An endpoint in gossipod's own frames: the address as a string of 4 or 16 bytes, then the port.
#pragma once

#include <gossipod/endpoint.h>

#include <cstdint>

#include "wire/reader.h"
#include "wire/writer.h"

namespace gossipod::wire {

[[nodiscard]] inline Endpoint read_endpoint(Reader& in) {
  const Bytes address = in.blob();
  const auto port = static_cast<std::uint16_t>(in.unsigned_integer(UINT16_MAX));
  const auto endpoint = Endpoint::from_address(address, port);
  if (!endpoint) in.reject();
  return endpoint.value_or(Endpoint{});
}

inline void write_endpoint(Writer& out, const Endpoint& endpoint) {
  out.blob(endpoint.address()).unsigned_integer(endpoint.port);
}

}  // namespace gossipod::wire
