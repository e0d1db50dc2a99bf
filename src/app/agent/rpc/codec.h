// MessagePack as Serf's RPC writes it: text as str, bytes as bin, signed numbers in signed forms,
// floats of 64 bits, fields by the alphabet. Reading takes all forms that wire::Reader takes.
//
// A message is a struct whose `fields(self, visit)` calls `visit(name, member)` for each field, in
// the order they have when the message comes as an array.
#pragma once

#include <gossipod/bytes.h>

#include <concepts>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "wire/reader.h"

namespace gossipod::app::agent::rpc {

// Bytes that are no text. Empty ones are written as nil.
struct Blob {
  std::string bytes{};
};

// A field that is left out when it has no value; a std::optional is written as nil then.
template <class T>
struct Omittable {
  std::optional<T> value{};
};

// Of a request or a response that is only its header.
struct NoBody {};

class Encoder {
 public:
  void write(bool value);
  void write(std::int64_t value);
  void write(double value);
  void write(const std::string& text);
  void write(const Blob& blob);

  template <class T>
  void write(const std::optional<T>& value) {
    value ? write(*value) : write_nil();
  }
  template <class T>
  void write(const Omittable<T>& field) {
    if (field.value) write(*field.value);
  }
  template <class T>
  void write(const std::vector<T>& list) {
    begin_array(list.size());
    for (const T& item : list) write(item);
  }
  template <class T, class Less>
  void write(const std::map<std::string, T, Less>& map) {
    begin_map(map.size());
    for (const auto& [key, value] : map) {
      write(key);
      write(value);
    }
  }
  template <class T>
  void write(const T& value) {
    if constexpr (std::unsigned_integral<T>) {
      write_unsigned(value);
    } else if constexpr (!std::derived_from<T, NoBody>) {
      EncodedFields fields;
      T::fields(value, [&](std::string_view name, const auto& member) {
        Encoder field;
        field.write(member);
        if (!field.out_.empty()) fields.emplace_back(name, field.take());
      });
      write_fields(std::move(fields));
    }
  }

  [[nodiscard]] std::string take() { return std::move(out_); }

 private:
  using EncodedFields = std::vector<std::pair<std::string_view, std::string>>;

  void write_nil();
  void write_unsigned(std::uint64_t value);
  void write_fields(EncodedFields fields);
  void begin_array(std::size_t size);
  void begin_map(std::size_t size);
  void put_length(std::uint8_t tag_of_16_bits, std::size_t length);
  void put(std::uint8_t tag, std::uint64_t value = 0, std::size_t width = 0);

  std::string out_;
};

// Unknown fields are skipped; those that are missing or nil are zero. Nothing is allocated for a
// length that is only announced.
class Decoder {
 public:
  explicit Decoder(Bytes bytes) : reader_{bytes} {}

  void read(bool& value) { value = reader_.boolean(); }
  void read(std::int64_t& value) { value = reader_.signed_integer(); }
  void read(double& value);
  void read(std::string& text) { text = reader_.text(); }
  void read(Blob& blob) { read(blob.bytes); }

  template <class T>
  void read(std::optional<T>& value) {
    if (!take_tag(0xc0)) read(value.emplace());
  }
  template <class T>
  void read(Omittable<T>& field) {
    read(field.value.emplace());
  }
  template <class T>
  void read(std::vector<T>& list) {
    for (auto left = array_size(); left > 0 && ok(); --left) read(list.emplace_back());
  }
  template <class T, class Less>
  void read(std::map<std::string, T, Less>& map) {
    for (auto left = map_size(); left > 0 && ok(); --left) read(map[std::string{reader_.text()}]);
  }
  template <class T>
  void read(T& value) {
    if constexpr (std::unsigned_integral<T>) {
      value = static_cast<T>(reader_.unsigned_integer(std::numeric_limits<T>::max()));
    } else if constexpr (!std::derived_from<T, NoBody>) {
      read_fields(value);
    }
  }

  [[nodiscard]] bool ok() const { return ok_ && reader_.ok(); }

 private:
  template <class T>
  void read_fields(T& message) {
    const auto container = reader_.container();
    for (std::uint32_t entry = 0; entry < container.entries && ok(); ++entry) {
      const std::string_view key = container.array ? "" : reader_.text();
      std::uint32_t position = 0;
      bool known = false;
      T::fields(message, [&](std::string_view name, auto& member) {
        if (container.array ? position++ != entry : name != key) return;
        read(member);
        known = true;
      });
      if (!known) reader_.skip();
    }
  }
  bool take_tag(std::uint8_t tag);
  std::uint64_t take_bits(std::size_t width);
  std::uint32_t array_size();
  std::uint32_t map_size();

  wire::Reader reader_;
  bool ok_ = true;
};

template <class... Values>
[[nodiscard]] std::string encode(const Values&... values) {
  Encoder encoder;
  (encoder.write(values), ...);
  return encoder.take();
}

template <class T>
[[nodiscard]] bool decode(Bytes bytes, T& value) {
  Decoder decoder{bytes};
  decoder.read(value);
  return decoder.ok();
}

}  // namespace gossipod::app::agent::rpc
