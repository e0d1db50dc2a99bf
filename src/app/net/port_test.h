// Tests whether a TCP port accepts connections.
#pragma once

#include <gossipod/endpoint.h>

#include <asio/io_context.hpp>
#include <cstdint>
#include <functional>

namespace gossipod::app {

enum class PortState : std::uint8_t { unknown, open, refused, silent };

// The kernel also accepts connections for a frozen process. Only a running one closes its end.
enum class PortProof : std::uint8_t { accepts, accepts_and_closes };

// Waits for up to 1 s per step. `done` may be called before this returns.
void test_port(asio::io_context& io, const Endpoint& endpoint, PortProof proof,
               const std::function<void(PortState)>& done);

}  // namespace gossipod::app
