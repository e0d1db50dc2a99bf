// EndpointText: the text of an endpoint, stored without an allocation.
//
// Threads: an object belongs to one thread. Each thread caches the endpoint that it formatted last.
#pragma once

#include <gossipod/c.h>
#include <gossipod/endpoint.h>

#include <array>
#include <cstdint>

namespace gossipod::capi {

class EndpointText {
 public:
  // Messages arrive in bursts from one sender, so this is usually only a copy.
  void assign(const Endpoint& endpoint);
  [[nodiscard]] gossipod_bytes bytes() const { return {text_.data(), size_}; }

 private:
  std::array<char, sizeof "[ffff:ffff:ffff:ffff:ffff:ffff:255.255.255.255]:65535"> text_{};
  std::uint8_t size_ = 0;
};

}  // namespace gossipod::capi
