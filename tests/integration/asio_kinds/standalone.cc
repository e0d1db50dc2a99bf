#include <asio/bind_cancellation_slot.hpp>
#include <asio/cancellation_signal.hpp>

#include "integration/asio_kinds/side_on_asio.h"

namespace gossipod::test {

std::unique_ptr<Side> standalone_side(const Config& config) {
  return std::make_unique<SideOnAsio>(config);
}

}  // namespace gossipod::test
