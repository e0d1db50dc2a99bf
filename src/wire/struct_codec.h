// Encodes and decodes structs as msgpack maps, for memberlist, Serf and Serf's RPC.
//
// A struct lists its fields in a static tuple `fields`, or in a specialization of `fields_of`, in
// the order of its array form. Encoding sorts the keys, as go-msgpack does. Decoding accepts any
// key order, skips unknown keys, reads nil as zero and never allocates for a declared length.
#pragma once

#include <gossipod/numbers.h>

#include <algorithm>
#include <array>
#include <concepts>
#include <limits>
#include <numeric>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "wire/reader.h"
#include "wire/writer.h"

namespace gossipod::wire {

// The differences between the protocols.
struct Dialect {
  bool writes_str8 = false;              // memberlist 0.2 rejects this string form
  bool reads_struct_as_array = false;    // field values by position, without keys
  bool rejects_empty_key = false;        // otherwise it is skipped like any unknown key
  bool reads_any_empty_as_list = false;  // PHP and Lua have one type for empty arrays and maps
  std::size_t items_max = SIZE_MAX;      // total for all lists and maps of a message
};

// Binary data, encoded as bin, or as nil if it is empty.
struct Blob {
  std::string bytes{};
};

// A field that is omitted when it has no value. An empty std::optional is encoded as nil instead.
template <class T>
struct Omittable {
  std::optional<T> value{};
};

enum class Presence : std::uint8_t {
  always,
  omit_zero,  // omitted when empty or zero
  extension,  // omitted when empty or zero, and not part of the array form
};

template <class Pointer, std::size_t size>
struct Field {
  std::string_view name;
  std::array<std::uint8_t, size> key;  // the name, encoded
  Pointer member;
  Presence presence;
};

template <std::size_t size, class Pointer>
// NOLINTNEXTLINE(modernize-avoid-c-arrays): the size of the string literal is deduced
constexpr auto field(const char (&name)[size], Pointer member, Presence when = Presence::always) {
  static_assert(size <= 32, "keys are encoded as fixstr");
  std::array<std::uint8_t, size> key{static_cast<std::uint8_t>(0xa0 | (size - 1))};
  for (std::size_t i = 0; i + 1 < size; ++i) key[i + 1] = static_cast<std::uint8_t>(name[i]);
  return Field<Pointer, size>{name, key, member, when};
}

template <class T>
inline constexpr auto fields_of = T::fields;

namespace detail {

template <class T>
concept Numbered = std::same_as<T, SequenceNumber> || std::same_as<T, Incarnation>;
template <class T, template <class...> class Template>
inline constexpr bool is_a = false;
template <template <class...> class Template, class... Arguments>
inline constexpr bool is_a<Template<Arguments...>, Template> = true;
template <class T>
concept Container = requires(T items) {
  items.begin();
};
template <class T>  // a std::map, or a vector of pairs
inline constexpr bool is_map = is_a<std::ranges::range_value_t<T>, std::pair>;

// Indexes into fields_of<T>, sorted by key.
template <class T>
inline constexpr auto key_order = [] {
  const auto names = std::apply([](auto... all) { return std::array{all.name...}; }, fields_of<T>);
  std::array<std::size_t, std::tuple_size_v<decltype(names)>> order{};
  std::ranges::iota(order, std::size_t{0});
  std::ranges::sort(order, [&](auto a, auto b) { return names[a] < names[b]; });
  return order;
}();

template <class T, class Function>
void for_each_by_key(Function function) {
  [&]<std::size_t... i>(std::index_sequence<i...>) {
    (function(std::get<key_order<T>[i]>(fields_of<T>)), ...);
  }
  (std::make_index_sequence<key_order<T>.size()>{});
}

template <class T>
bool is_omitted(const T& value, Presence presence) {
  if constexpr (is_a<T, Omittable>) {
    return !value.value;
  } else if constexpr (Container<T>) {
    return presence != Presence::always && value.empty();
  } else if constexpr (std::integral<T> || Numbered<T>) {
    return presence != Presence::always && value == T{};
  } else {
    return false;
  }
}

}  // namespace detail

template <Dialect dialect, class T>
void write_value(Writer& out, const T& value) {
  if constexpr (std::same_as<T, bool>) {
    out.boolean(value);
  } else if constexpr (std::unsigned_integral<T>) {
    out.unsigned_integer(value);
  } else if constexpr (detail::Numbered<T>) {
    out.unsigned_integer(value.value());
  } else if constexpr (std::same_as<T, std::int64_t>) {
    out.signed_integer(value);
  } else if constexpr (std::same_as<T, double>) {
    out.floating(value);
  } else if constexpr (std::convertible_to<T, std::string_view>) {
    dialect.writes_str8 ? out.str(value) : out.text(value);
  } else if constexpr (std::same_as<T, Bytes>) {
    out.blob(value);
  } else if constexpr (std::same_as<T, Blob>) {
    value.bytes.empty() ? out.nil() : out.bin(as_bytes(value.bytes));
  } else if constexpr (detail::is_a<T, std::optional>) {
    value ? write_value<dialect>(out, *value) : void(out.nil());
  } else if constexpr (detail::is_a<T, Omittable>) {
    write_value<dialect>(out, value.value);
  } else if constexpr (detail::is_a<T, std::pair>) {
    write_value<dialect>(out, value.first);
    write_value<dialect>(out, value.second);
  } else if constexpr (detail::Container<T>) {
    detail::is_map<T> ? out.map(value.size()) : out.array(value.size());
    for (const auto& item : value) write_value<dialect>(out, item);
  } else {
    std::size_t entries = 0;
    detail::for_each_by_key<T>([&](const auto& one) {
      if (!detail::is_omitted(value.*one.member, one.presence)) ++entries;
    });
    out.map(entries);
    detail::for_each_by_key<T>([&](const auto& one) {
      if (detail::is_omitted(value.*one.member, one.presence)) return;
      write_value<dialect>(out.raw(one.key), value.*one.member);
    });
  }
}

// Calls `write(Writer&)` twice: to measure the output, then to fill a string of that size.
template <class Function>
[[nodiscard]] std::string write_string(Function write) {
  Writer counter{{}};
  write(counter);
  std::string bytes(counter.needed(), '\0');
  Writer out{{reinterpret_cast<std::uint8_t*>(bytes.data()), bytes.size()}};
  write(out);
  return bytes;
}

// Errors are reported through the Reader. A list keeps the items that were read before the error.
template <Dialect dialect>
class Decoder {
 public:
  explicit Decoder(Reader& in) : in_{in} {}

  template <class T>
  void read(T& value) {
    if constexpr (std::same_as<T, bool>) {
      value = in_.boolean();
    } else if constexpr (std::unsigned_integral<T>) {
      value = static_cast<T>(in_.unsigned_integer(std::numeric_limits<T>::max()));
    } else if constexpr (detail::Numbered<T>) {
      decltype(value.value()) number = 0;
      read(number);
      value = T{number};
    } else if constexpr (std::same_as<T, std::int64_t>) {
      value = in_.signed_integer();
    } else if constexpr (std::same_as<T, double>) {
      value = in_.floating();
    } else if constexpr (std::convertible_to<T, std::string_view>) {
      value = in_.text();
    } else if constexpr (std::same_as<T, Bytes>) {
      value = in_.blob();
    } else if constexpr (std::same_as<T, Blob>) {
      read(value.bytes);
    } else if constexpr (detail::is_a<T, std::optional>) {
      in_.nil() ? value.reset() : read(value.emplace());
    } else if constexpr (detail::is_a<T, Omittable>) {
      read(value.value.emplace());
    } else if constexpr (detail::is_a<T, std::pair>) {
      read(value.first);
      read(value.second);
    } else if constexpr (detail::Container<T>) {
      read_items(value);
    } else {
      read_struct(value);
    }
  }

 private:
  template <class T>
  void read_items(T& items) {
    const auto [entries, array] = in_.container();
    const bool either_kind = dialect.reads_any_empty_as_list && entries == 0;
    if ((array == detail::is_map<T> && !either_kind) || entries > items_left_) return in_.reject();
    items_left_ -= entries;
    for (auto left = entries; left > 0 && in_.ok(); --left) {
      if constexpr (requires { typename T::key_type; }) {
        read(items[std::string{in_.text()}]);
      } else {
        read(items.emplace_back());
        if (!in_.ok()) items.pop_back();
      }
    }
  }

  template <class T>
  void read_struct(T& message) {
    const Reader::Container found = in_.container();
    if (found.array) return read_positional(message, found.entries);
    // Fast path: Go peers send the keys sorted, possibly without the optional ones.
    std::uint32_t left = found.entries;
    detail::for_each_by_key<T>([&](const auto& one) {
      if (left == 0 || !in_.literal(one.key)) return;
      this->read(message.*one.member);
      --left;
    });
    for (; left > 0 && in_.ok(); --left) {
      const std::string_view key = dialect.rejects_empty_key ? in_.key() : in_.text();
      read_field(message, [&](const auto& one) { return one.name == key; });
    }
  }

  // A short array leaves the remaining fields unchanged. Surplus values are skipped.
  template <class T>
  void read_positional(T& message, std::uint32_t entries) {
    if constexpr (!dialect.reads_struct_as_array) return in_.reject();
    const auto read_next = [&](const auto& one) {
      if (entries == 0 || one.presence == Presence::extension || !in_.ok()) return;
      this->read(message.*one.member);
      --entries;
    };
    std::apply([&](const auto&... all) { (read_next(all), ...); }, fields_of<T>);
    for (; entries > 0 && in_.ok(); --entries) in_.skip();
  }

  // Reads the next value into the first field that matches, or skips it if none does.
  template <class T, class Predicate>
  void read_field(T& message, Predicate matches) {
    const auto try_all = [&](const auto&... all) {
      return ((matches(all) && (this->read(message.*all.member), true)) || ...);
    };
    if (!std::apply(try_all, fields_of<T>)) in_.skip();
  }

  Reader& in_;
  std::size_t items_left_ = dialect.items_max;
};

}  // namespace gossipod::wire
