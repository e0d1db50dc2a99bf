// Segmentation: which datagrams one socket sends as a unit.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/link.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/datagram_unit.h"

namespace gossipod::runtime {

class Segmentation {
 public:
  static constexpr std::size_t segments_max = 64;  // the kernel's limit

  Segmentation() = default;
  explicit Segmentation(bool supported) : supported_{supported} {}

  // How many of the datagrams, from the first on, form one unit.
  [[nodiscard]] std::size_t unit_length(std::span<const TxDatagram> datagrams) const {
    const TxDatagram& first = datagrams.front();
    const std::size_t size = first.bytes.size();
    if (!supported_ || pause_left_ > 0 || size == 0) return 1;
    const std::size_t most =
        std::min({datagrams.size(), segments_max, limits::udp_payload_max / size});
    std::size_t length = 1;
    for (; length < most && datagrams[length - 1].bytes.size() == size; ++length) {
      const TxDatagram& next = datagrams[length];
      if (next.to.endpoint != first.to.endpoint || next.bytes.size() > size || next.bytes.empty()) {
        break;
      }
    }
    return length >= unit_datagrams_min ? length : 1;
  }
  [[nodiscard]] bool finds_unit(std::span<const TxDatagram> datagrams) const {
    for (; datagrams.size() >= unit_datagrams_min; datagrams = datagrams.subspan(1)) {
      if (unit_length(datagrams) > 1) return true;
    }
    return false;
  }

  // The kernel has refused a unit, as it does for IPsec or a route with a smaller MTU.
  void on_refused() { pause_left_ = pause_datagrams; }
  void on_sent(std::size_t datagrams) {
    pause_left_ -= static_cast<std::uint32_t>(std::min<std::size_t>(pause_left_, datagrams));
  }

 private:
  static constexpr std::uint32_t pause_datagrams = 1024;

  std::uint32_t pause_left_ = 0;
  bool supported_ = false;
};

}  // namespace gossipod::runtime
