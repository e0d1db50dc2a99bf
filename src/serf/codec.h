// Encodes and decodes the messages of messages.h, in the msgpack forms that all Serf versions read.
#pragma once

#include <gossipod/limits.h>

#include <span>
#include <string>

#include "serf/messages.h"

namespace gossipod::serf {

inline constexpr wire::Dialect dialect{.items_max = limits::serf_items_max};

// A nil list has no items.
template <class T>
[[nodiscard]] std::span<const T> items(const List<T>& list) {
  return list ? std::span<const T>{*list} : std::span<const T>{};
}

// The part of a message that is encoded after the type byte.
template <class M>
[[nodiscard]] auto& content_of(M& message) {
  if constexpr (requires { message.value; }) {
    return message.value;
  } else {
    return message;
  }
}

template <class M>
[[nodiscard]] std::string encode(const M& message) {
  return wire::write_string([&](wire::Writer& out) {
    wire::write_value<dialect>(out.byte(M::type), content_of(message));
    if constexpr (requires { message.rest; }) out.raw(message.rest);
  });
}

// Returns nullopt if the message is malformed or has another type.
template <class M>
[[nodiscard]] std::optional<M> decode(Bytes bytes) {
  if (bytes.empty() || bytes[0] != M::type) return std::nullopt;
  M message;
  wire::Reader in{bytes.subspan(1)};
  wire::Decoder<dialect>{in}.read(content_of(message));
  if (!in.ok()) return std::nullopt;
  if constexpr (requires { message.rest; }) message.rest = bytes.subspan(1 + in.consumed());
  return message;
}

}  // namespace gossipod::serf
