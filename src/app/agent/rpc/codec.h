// Encodes and decodes the messages of Serf's RPC protocol. Text is encoded as str, a Blob as bin.
#pragma once

#include <string>

#include "wire/struct_codec.h"

namespace gossipod::app::agent::rpc {

using wire::Blob;
using wire::field;
using wire::Omittable;

inline constexpr wire::Dialect dialect{
    .writes_str8 = true, .reads_struct_as_array = true, .reads_any_empty_as_list = true};

// Marks a request or response that consists of its header only.
struct NoBody {};

template <class... Values>
[[nodiscard]] std::string encode(const Values&... values) {
  const auto write = []<class T>(wire::Writer& out, const T& value) {
    if constexpr (!std::derived_from<T, NoBody>) wire::write_value<dialect>(out, value);
  };
  return wire::write_string([&](wire::Writer& out) { (write(out, values), ...); });
}

template <class T>
[[nodiscard]] bool decode(Bytes bytes, T& value) {
  wire::Reader in{bytes};
  if constexpr (!std::derived_from<T, NoBody>) wire::Decoder<dialect>{in}.read(value);
  return in.ok();
}

}  // namespace gossipod::app::agent::rpc
