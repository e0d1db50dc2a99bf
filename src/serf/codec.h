// The codec of messages.h. It writes the msgpack that all versions of Serf read; it reads keys in
// any order, skips unknown ones, and takes nil for anything.
#pragma once

#include <gossipod/limits.h>

#include <array>
#include <bit>
#include <concepts>
#include <limits>
#include <span>
#include <string>

#include "serf/messages.h"
#include "wire/reader.h"
#include "wire/writer.h"

namespace gossipod::serf {

template <class T>
concept HasFields = requires {
  T::fields();
};
template <class T>
concept IsOneValue = requires(T message) {
  T::type;
  message.value;
};
template <class T>
concept IsMapEntry = requires(T entry) {
  entry.second;
};

// Nil has none.
template <class T>
[[nodiscard]] std::span<const T> items(const List<T>& list) {
  return list ? std::span<const T>{*list} : std::span<const T>{};
}

class Encoder {
 public:
  explicit Encoder(std::string& out) : out_{out} {}

  void put(bool value) { write(0, &wire::Writer::boolean, value); }
  void put(std::int64_t value) { write(0, &wire::Writer::signed_integer, value); }
  template <std::unsigned_integral T>
  void put(T value) {
    write(0, &wire::Writer::unsigned_integer, value);
  }
  void put(double value) { head(0xcb, std::bit_cast<std::uint64_t>(value), 8); }
  void put(std::string_view value) { write(value.size(), &wire::Writer::text, value); }
  void put(Bytes value) { write(value.size(), &wire::Writer::blob, value); }
  template <class T>
  void put(const std::optional<T>& value) {
    value ? put(*value) : put(Bytes{});
  }
  template <IsMapEntry T>
  void put(const T& entry) {
    put(entry.first);
    put(entry.second);
  }
  template <class T>
  void put(const std::vector<T>& list) {
    container(IsMapEntry<T>, list.size());
    for (const T& item : list) put(item);
  }
  template <IsOneValue T>
  void put(const T& message) {
    put(message.value);
  }
  template <HasFields T>
  void put(const T& message) {
    container(true, std::tuple_size_v<decltype(T::fields())>);
    std::apply([&](auto... each) { ((put(each.first), put(message.*each.second)), ...); },
               T::fields());
  }

 private:
  template <class Method, class T>
  void write(std::size_t content, Method method, T value) {
    constexpr std::size_t longest_head = 9;
    const std::size_t start = out_.size();
    out_.resize(start + longest_head + content);
    wire::Writer writer{{reinterpret_cast<std::uint8_t*>(&out_[start]), out_.size() - start}};
    (writer.*method)(value);
    out_.resize(start + writer.size());
  }
  void head(std::size_t first, std::uint64_t value, unsigned width) {
    out_ += static_cast<char>(first);
    while (width-- > 0) out_ += static_cast<char>(value >> (8 * width));
  }
  void container(bool map, std::size_t size) {
    if (size < 16) return head((map ? 0x80U : 0x90U) | size, 0, 0);
    if (size <= 0xffff) return head(map ? 0xde : 0xdc, size, 2);
    head(map ? 0xdf : 0xdd, size, 4);
  }

  std::string& out_;
};

class Decoder {
 public:
  explicit Decoder(Bytes in) : in_{in} {}
  [[nodiscard]] bool ok() const { return in_.ok() && !refused_; }
  [[nodiscard]] std::size_t consumed() const { return in_.consumed(); }

  void get(bool& value) { value = in_.boolean(); }
  void get(std::int64_t& value) { value = in_.signed_integer(); }
  template <std::unsigned_integral T>
  void get(T& value) {
    value = static_cast<T>(in_.unsigned_integer(std::numeric_limits<T>::max()));
  }
  void get(double& value) {
    if (takes(0xcb)) {
      value = std::bit_cast<double>(bits<std::uint64_t>());
    } else if (takes(0xca)) {
      value = std::bit_cast<float>(bits<std::uint32_t>());
    } else {
      value = static_cast<double>(in_.signed_integer());
    }
  }
  void get(std::string_view& value) { value = in_.text(); }
  void get(Bytes& value) { value = in_.blob(); }
  template <class T>
  void get(std::optional<T>& value) {
    takes(0xc0) ? value.reset() : get(value.emplace());
  }
  template <IsMapEntry T>
  void get(T& entry) {
    get(entry.first);
    get(entry.second);
  }
  template <class T>
  void get(std::vector<T>& list) {
    const wire::Reader::Container found = in_.container();
    refused_ = refused_ || found.array == IsMapEntry<T> || found.entries > items_left_;
    if (!ok()) return;
    items_left_ -= found.entries;
    for (std::uint32_t i = 0; i < found.entries; ++i) {
      get(list.emplace_back());
      if (!ok()) return list.pop_back();
    }
  }
  template <IsOneValue T>
  void get(T& message) {
    get(message.value);
  }
  template <HasFields T>
  void get(T& message) {
    for (std::uint32_t left = in_.map(); left > 0 && ok(); --left) {
      const std::string_view key = in_.text();
      const auto take = [&](auto one) {
        if (one.first == key) this->get(message.*one.second);
        return one.first == key;
      };
      if (!std::apply([&](auto... each) { return (take(each) || ...); }, T::fields())) in_.skip();
    }
  }

 private:
  bool takes(std::uint8_t head) { return in_.literal(std::array{head}); }
  template <class T>
  T bits() {
    T value = 0;
    for (std::size_t i = 0; i < sizeof(T); ++i) value = value << 8U | in_.byte();
    return value;
  }

  wire::Reader in_;
  std::size_t items_left_ = limits::serf_items_max;
  bool refused_ = false;
};

template <class M>
[[nodiscard]] std::string encode(const M& message) {
  std::string out(1, static_cast<char>(M::type));
  Encoder{out}.put(message);
  if constexpr (std::same_as<M, Relay>) out += as_text(message.rest);
  return out;
}

// None: of another type, or malformed.
template <class M>
[[nodiscard]] std::optional<M> decode(Bytes bytes) {
  if (bytes.empty() || bytes[0] != M::type) return std::nullopt;
  M message;
  Decoder decoder{bytes.subspan(1)};
  decoder.get(message);
  if (!decoder.ok()) return std::nullopt;
  if constexpr (std::same_as<M, Relay>) message.rest = bytes.subspan(1 + decoder.consumed());
  return message;
}

}  // namespace gossipod::serf
