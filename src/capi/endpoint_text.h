// EndpointText: the same text as to_string(Endpoint), without an allocation.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/c.h>
#include <gossipod/endpoint.h>

#include <array>
#include <cstdint>
#include <string_view>

namespace gossipod::capi {

class EndpointText {
 public:
  void assign(const Endpoint& endpoint);
  [[nodiscard]] gossipod_bytes bytes() const { return {text_.data(), size_}; }

 private:
  void append(std::string_view text);
  void append_number(unsigned number, int base);
  void append_v4(Bytes address);
  void append_v6(const Endpoint& endpoint);

  std::array<char, sizeof "[ffff:ffff:ffff:ffff:ffff:ffff:255.255.255.255]:65535"> text_{};
  std::uint8_t size_ = 0;
};

}  // namespace gossipod::capi
