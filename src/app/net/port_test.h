// Tests whether a TCP port accepts connections.
#pragma once

#include <gossipod/endpoint.h>

#include <asio/io_context.hpp>
#include <cstdint>
#include <functional>

namespace gossipod::app {

enum class PortState : std::uint8_t { unknown, open, refused, silent };

// Waits for up to 1 s. `done` may be called before this returns.
void test_port(asio::io_context& io, const Endpoint& endpoint,
               const std::function<void(PortState)>& done);

}  // namespace gossipod::app
