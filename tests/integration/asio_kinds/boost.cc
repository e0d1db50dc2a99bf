#define GOSSIPOD_BOOST_ASIO
#define BOOST_ASIO_NO_DEPRECATED
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "integration/asio_kinds/side_on_asio.h"

namespace gossipod::test {

std::unique_ptr<Side> boost_side(const Config& config) {
  return std::make_unique<SideOnAsio>(config);
}

}  // namespace gossipod::test
