// EndpointText: formats an endpoint without an allocation. The C API does that for every message.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/endpoint.h>

#include <array>
#include <cstdint>
#include <string_view>

namespace gossipod {

class EndpointText {
 public:
  void assign(const Endpoint& endpoint);     // "10.0.0.1:7946", "[::1]:7946"
  void assign_ip(const Endpoint& endpoint);  // "10.0.0.1", "::1"
  // A zero byte follows the text.
  [[nodiscard]] std::string_view view() const { return {text_.data(), size_}; }

 private:
  void append(std::string_view text);
  void append_number(unsigned number, int base);
  void append_v4(Bytes address);
  void append_v6(Bytes address);

  std::array<char, sizeof "[ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff]:65535"> text_{};
  std::uint8_t size_ = 0;
};

}  // namespace gossipod
