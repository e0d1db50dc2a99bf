#include "base/key_text.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>

#include "base/secret.h"
#include "base/text.h"
#include "base/utf8.h"

namespace gossipod {
namespace {

using Key = std::vector<std::uint8_t>;

// Where it stays while it grows: memory that it left would keep a part of it.
Key key_with_room_for(std::string_view text) {
  Key key;
  key.reserve(text.size());
  return key;
}

// The value of a digit, or -1.
int base64_digit(char c) {
  if (c >= 'A' && c <= 'Z') return c - 'A';
  if (c >= 'a' && c <= 'z') return c - 'a' + 26;
  if (c >= '0' && c <= '9') return c - '0' + 52;
  if (c == '+') return 62;
  if (c == '/') return 63;
  return -1;
}

// An encoder leaves the unused bits of the last digit zero, but a person who makes up a key may
// not.
bool has_spare_bits(std::string_view base64) {
  const std::size_t padding_at = base64.find('=');
  if (padding_at == 0 || padding_at == std::string_view::npos) return false;
  return base64_digit(base64[padding_at - 1]) % (base64.ends_with("==") ? 16 : 4) != 0;
}

// Removes `mark` and the whitespace around it from the start of `text`.
bool skip_json_mark(std::string_view& text, char mark) {
  text = trimmed(text);
  if (!text.starts_with(mark)) return false;
  text.remove_prefix(1);
  return true;
}

// Some JSON encoders escape the "/" or the "+" of base64.
Result<Key> key_from_json_string(std::string_view escaped) {
  std::string text;
  text.reserve(escaped.size());
  while (!escaped.empty()) {
    text += take_until(escaped, '\\');
    if (!escaped.starts_with('u')) continue;
    text += parse_number<char>(escaped.substr(1, 4), 16).value_or('?');
    escaped.remove_prefix(std::min<std::size_t>(5, escaped.size()));
  }
  auto key = key_from_text(text, KeySyntax::base64);
  wipe(text);
  return key;
}

Result<std::vector<Key>> keys_of_json_list(std::string_view text) {
  const Error malformed{Errc::invalid_config, {}, "expected a JSON list of base64 keys"};
  if (!skip_json_mark(text, '[')) return malformed;
  std::vector<Key> keys;
  do {
    if (!skip_json_mark(text, '"')) return malformed;
    auto key = key_from_json_string(take_until(text, '"'));
    if (!key) return key.error();
    if (std::ranges::count(keys, *key) == 0) keys.push_back(*std::move(key));
  } while (skip_json_mark(text, ','));
  if (trimmed(text) != "]") return malformed;
  return keys;
}

}  // namespace

std::string to_base64(Bytes bytes) {
  constexpr std::string_view alphabet =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string text;
  text.reserve((bytes.size() + 2) / 3 * 4);  // growing would leave parts of a key behind
  for (std::size_t at = 0; at < bytes.size(); at += 3) {
    const std::size_t taken = std::min<std::size_t>(3, bytes.size() - at);
    std::uint32_t group = 0;
    for (std::size_t i = 0; i < 3; ++i) group = group << 8 | (i < taken ? bytes[at + i] : 0u);
    for (std::size_t i = 0; i < 4; ++i) {
      text += i <= taken ? alphabet[group >> (18 - 6 * i) & 0x3F] : '=';
    }
  }
  return text;
}

std::optional<Key> from_base64(std::string_view text) {
  if (text.size() % 4 != 0) return std::nullopt;
  std::size_t padding = 0;
  while (padding < 2 && text.ends_with('=')) {
    text.remove_suffix(1);
    ++padding;
  }
  Key key = key_with_room_for(text);
  std::uint32_t bits = 0;
  int held = 0;
  for (const char c : text) {
    const int digit = base64_digit(c);
    if (digit < 0) return std::nullopt;
    bits = bits << 6 | static_cast<std::uint32_t>(digit);
    held += 6;
    if (held < 8) continue;
    held -= 8;
    key.push_back(static_cast<std::uint8_t>(bits >> held));
    bits &= (1u << held) - 1;
  }
  return key;
}

Result<Key> key_from_text(std::string_view given, KeySyntax syntax) {
  const std::string_view text = trimmed(given);
  // 32 hex digits could be the base64 of 24 bytes, too, but nobody draws such bytes by chance.
  std::optional<Key> key = syntax == KeySyntax::base64 ? std::nullopt : from_hex<Key>(text);
  const bool hex = key.has_value();
  if (syntax == KeySyntax::base64) {
    std::string joined;  // Go's decoder skips line breaks
    joined.reserve(text.size());
    for (const char c : text) {
      if (c != '\r' && c != '\n') joined += c;
    }
    key = from_base64(joined);
    wipe(joined);
  } else if (!hex && !has_spare_bits(text)) {
    key = from_base64(text);
  }
  if (syntax == KeySyntax::base64 && !(key && is_key_size(key->size()))) {
    return Error{Errc::invalid_config, "key",
                 "a key is 16, 24 or 32 bytes in base64; copy all of it, or make one with "
                 "gossipod keygen"};
  }
  if (!key) {
    return Error{
        .code = Errc::invalid_config,
        .field = "key",
        .detail = "not valid hex or base64 (" + std::to_string(text.size()) + " characters)"};
  }
  if (!is_key_size(key->size())) {
    return Error{.code = Errc::invalid_config,
                 .field = "key",
                 .detail = std::to_string(key->size()) + " bytes (given as " +
                           (hex ? "hex" : "base64") + "): must be 16, 24 or 32"};
  }
  return *std::move(key);
}

std::string keyring_file_text(std::span<const Key> keys) {
  std::string file = "[";
  file.reserve(64 * (keys.size() + 1));
  for (const Key& key : keys) {
    std::string text = to_base64(key);
    file.append(&key == keys.data() ? "\n  \"" : ",\n  \"").append(text).append("\"");
    wipe(text);
  }
  file += "\n]";
  return file;
}

Result<std::vector<Key>> keys_of_keyring_file(std::string_view bytes) {
  // The content is ASCII, so encodings differ only in a byte-order mark and in zero bytes.
  take_byte_order_mark(bytes);
  std::string text;
  text.reserve(bytes.size());
  std::ranges::remove_copy(bytes, std::back_inserter(text), '\0');
  auto keys = keys_of_json_list(text);
  wipe(text);
  return keys;
}

}  // namespace gossipod
