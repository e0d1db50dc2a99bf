#include "app/agent/rpc/codec.h"

#include <algorithm>
#include <array>
#include <bit>

#include "wire/writer.h"

namespace gossipod::app::agent::rpc {

void Encoder::write(bool value) { put(value ? 0xc3 : 0xc2); }

void Encoder::write(std::int64_t value) {
  std::array<std::uint8_t, 9> room{};
  out_ += as_text({room.data(), wire::Writer{room}.signed_integer(value).size()});
}

void Encoder::write(double value) { put(0xcb, std::bit_cast<std::uint64_t>(value), 8); }

void Encoder::write(const std::string& text) {
  if (text.size() < 32) {
    put(static_cast<std::uint8_t>(0xa0 | text.size()));
  } else if (text.size() <= 0xff) {
    put(0xd9, text.size(), 1);
  } else {
    put_length(0xda, text.size());
  }
  out_ += text;
}

void Encoder::write(const Blob& blob) {
  if (blob.bytes.empty()) {
    write_nil();
  } else if (blob.bytes.size() <= 0xff) {
    put(0xc4, blob.bytes.size(), 1);
  } else {
    put_length(0xc5, blob.bytes.size());
  }
  out_ += blob.bytes;
}

void Encoder::write_nil() { put(0xc0); }

void Encoder::write_unsigned(std::uint64_t value) {
  std::array<std::uint8_t, 9> room{};
  out_ += as_text({room.data(), wire::Writer{room}.unsigned_integer(value).size()});
}

void Encoder::write_fields(EncodedFields fields) {
  std::sort(fields.begin(), fields.end());
  begin_map(fields.size());
  for (const auto& [name, encoded] : fields) {
    write(std::string{name});
    out_ += encoded;
  }
}

void Encoder::begin_array(std::size_t size) {
  if (size < 16) return put(static_cast<std::uint8_t>(0x90 | size));
  put_length(0xdc, size);
}

void Encoder::begin_map(std::size_t size) {
  if (size < 16) return put(static_cast<std::uint8_t>(0x80 | size));
  put_length(0xde, size);
}

void Encoder::put_length(std::uint8_t tag_of_16_bits, std::size_t length) {
  if (length <= 0xffff) return put(tag_of_16_bits, length, 2);
  put(static_cast<std::uint8_t>(tag_of_16_bits + 1), length, 4);
}

void Encoder::put(std::uint8_t tag, std::uint64_t value, std::size_t width) {
  out_ += static_cast<char>(tag);
  for (; width > 0; --width) out_ += static_cast<char>(value >> (8 * (width - 1)));
}

void Decoder::read(double& value) {
  if (take_tag(0xcb)) {
    value = std::bit_cast<double>(take_bits(8));
  } else if (take_tag(0xca)) {
    value = std::bit_cast<float>(static_cast<std::uint32_t>(take_bits(4)));
  } else {
    value = static_cast<double>(reader_.signed_integer());
  }
}

bool Decoder::take_tag(std::uint8_t tag) { return reader_.literal(std::array{tag}); }

std::uint64_t Decoder::take_bits(std::size_t width) {
  std::uint64_t bits = 0;
  for (; width > 0; --width) bits = bits << 8 | reader_.byte();
  return bits;
}

// An empty container does for both kinds: PHP and Lua cannot tell them apart.
std::uint32_t Decoder::array_size() {
  const auto container = reader_.container();
  if (!container.array && container.entries > 0) ok_ = false;
  return container.entries;
}

std::uint32_t Decoder::map_size() {
  const auto container = reader_.container();
  if (container.array && container.entries > 0) ok_ = false;
  return container.entries;
}

}  // namespace gossipod::app::agent::rpc
