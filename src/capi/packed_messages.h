// Sends messages that the caller has stored back to back in one buffer.
#pragma once

#include <gossipod/c.h>
#include <gossipod/error.h>

#include <algorithm>
#include <cstddef>
#include <span>

#include "capi/texts.h"

namespace gossipod::capi {

// Calls `send` for each message until one fails. Each success increments `sent`, unless it is null.
template <class Send>
Result<void> send_packed(const void* data, const std::size_t* sizes, std::size_t count,
                         std::size_t* sent, const Send& send) {
  if (sizes == nullptr && count > 0)
    return Error{Errc::invalid_config, "sizes", "the pointer is NULL"};
  const auto* next = static_cast<const char*>(data);
  for (const std::size_t size : std::span{sizes, count}) {
    // Packed messages have no terminator, so GOSSIPOD_TEXT is just an excessive size.
    const auto message = message_of(next, std::min(size, GOSSIPOD_TEXT - 1));
    if (!message) return message.error();
    if (auto result = send(*message); !result) return result;
    if (sent != nullptr) ++*sent;
    next += size;
  }
  return {};
}

}  // namespace gossipod::capi
