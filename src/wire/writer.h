// Writer writes msgpack, as memberlist's peers need it, into a borrowed buffer. Once something does
// not fit, nothing more is written and ok() stays false.
#pragma once

#include <gossipod/bytes.h>

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace gossipod::wire {

class Writer {
 public:
  explicit Writer(MutableBytes out)
      : begin_{out.data()}, at_{out.data()}, end_{out.data() + out.size()} {}

  Writer& byte(std::uint8_t value) { return put<1>(value); }
  Writer& raw(Bytes bytes) {
    if (std::uint8_t* to = claim(bytes.size()); to != nullptr && !bytes.empty()) {
      std::memcpy(to, bytes.data(), bytes.size());
    }
    return *this;
  }
  Writer& map(std::size_t size) { return size < 16 ? put<1>(0x80u | size) : length(0xde, size); }
  Writer& array(std::size_t size) { return size < 16 ? put<1>(0x90u | size) : length(0xdc, size); }
  Writer& nil() { return put<1>(0xc0); }
  Writer& boolean(bool value) { return put<1>(value ? 0xc3u : 0xc2u); }
  Writer& unsigned_integer(std::uint64_t value) {  // always the shortest form
    if (value < 0x80) return put<1>(value);
    if (value <= 0xff) return put<1>(0xcc, value);
    if (value <= 0xffff) return put<2>(0xcd, value);
    if (value <= 0xffff'ffff) return put<4>(0xce, value);
    return put<8>(0xcf, value);
  }
  Writer& signed_integer(std::int64_t value) {  // as go-msgpack v2 writes Go's int
    const auto bits = static_cast<std::uint64_t>(value);
    if (value >= -32 && value < 128) return put<1>(bits);
    // Positive numbers use the signed forms too, and those from 128 up do not fit int8.
    if (value >= INT8_MIN && value < 0) return put<1>(0xd0, bits);
    if (value >= INT16_MIN && value <= INT16_MAX) return put<2>(0xd1, bits);
    if (value >= INT32_MIN && value <= INT32_MAX) return put<4>(0xd2, bits);
    return put<8>(0xd3, bits);
  }
  Writer& floating(double value) { return put<8>(0xcb, std::bit_cast<std::uint64_t>(value)); }
  Writer& text(std::string_view text) { return string(as_bytes(text)); }
  Writer& blob(Bytes bytes) {  // null data(): nil
    return bytes.data() == nullptr ? nil() : string(bytes);
  }
  // The forms of the current msgpack specification, which only Serf's RPC uses.
  Writer& str(std::string_view value) {
    if (value.size() < 32 || value.size() > 0xff) return text(value);
    return put<1>(0xd9, value.size()).raw(as_bytes(value));
  }
  Writer& bin(Bytes data) {
    return (data.size() <= 0xff ? put<1>(0xc4, data.size()) : length(0xc5, data.size())).raw(data);
  }

  [[nodiscard]] bool ok() const { return missing_ == 0; }
  [[nodiscard]] std::size_t size() const { return static_cast<std::size_t>(at_ - begin_); }
  // The buffer size that all calls so far require, including those that did not fit.
  [[nodiscard]] std::size_t needed() const { return size() + missing_; }

 private:
  // Old raws only: v0.2.x rejects str8 and bin.
  Writer& string(Bytes bytes) {
    if (bytes.size() < 32) return put<1>(0xa0u | bytes.size()).raw(bytes);
    return length(0xda, bytes.size()).raw(bytes);
  }
  // Writes a length in its 16-bit form, or in the 32-bit form, whose tag is the next one.
  Writer& length(std::uint8_t tag16, std::size_t size) {
    return size <= 0xffff ? put<2>(tag16, size) : put<4>(++tag16, size);
  }
  // Where to write that much. Once there is too little room there is none, for anything.
  std::uint8_t* claim(std::size_t size) {
    std::uint8_t* to = at_;
    if (static_cast<std::size_t>(end_ - to) < size) {
      missing_ += size;
      end_ = to;
      return nullptr;
    }
    at_ = to + size;
    return to;
  }
  template <std::size_t width>
  static void store(std::uint8_t* to, std::uint64_t value) {
    for (std::size_t i = 0; i < width; ++i) {
      to[i] = static_cast<std::uint8_t>(value >> (8 * (width - 1 - i)));
    }
  }
  template <std::size_t width>
  Writer& put(std::uint64_t value) {
    if (std::uint8_t* to = claim(width)) store<width>(to, value);
    return *this;
  }
  template <std::size_t width>
  Writer& put(std::uint8_t head, std::uint64_t value) {
    if (std::uint8_t* to = claim(1 + width)) {
      to[0] = head;
      store<width>(to + 1, value);
    }
    return *this;
  }

  std::uint8_t* begin_;
  std::uint8_t* at_;
  std::uint8_t* end_;
  std::size_t missing_ = 0;
};

// For any message that has an encode(Writer&, message).
template <class Message>
[[nodiscard]] std::size_t encoded_size(const Message& message) {
  Writer counter{MutableBytes{}};
  encode(counter, message);
  return counter.needed();
}

template <class Message>
[[nodiscard]] LargeBytes encoded_bytes(const Message& message) {
  LargeBytes bytes(encoded_size(message));
  Writer writer{bytes};
  encode(writer, message);
  return bytes;
}

}  // namespace gossipod::wire
