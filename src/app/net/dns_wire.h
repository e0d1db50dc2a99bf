// The DNS wire format of numbers and names (RFC 1035). Names in text form have no trailing dot.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

#include "base/text.h"

namespace gossipod::app {

enum class DnsType : std::uint16_t {  // NOLINT(performance-enum-size): as on the wire
  a = 1,
  ns = 2,
  soa = 6,
  ptr = 12,
  hinfo = 13,
  txt = 16,
  aaaa = 28,
  srv = 33,
  opt = 41,
  ixfr = 251,
  axfr = 252,
  any = 255
};

inline constexpr std::size_t dns_label_bytes_max = 63;
inline constexpr std::size_t dns_name_bytes_max = 255;
inline constexpr int dns_pointers_max = 16;
inline constexpr unsigned dns_response = 0x8000;
inline constexpr unsigned dns_authoritative = 0x0400;
inline constexpr unsigned dns_internet = 1;

// Reading past the end returns zeros and sets `failed`.
struct DnsReader {
  std::string_view take(std::size_t count) {
    failed = failed || at + count > packet.size();
    return failed ? std::string_view{} : packet.substr(std::exchange(at, at + count), count);
  }

  std::uint32_t number(std::size_t bytes) {
    std::uint32_t value = 0;
    for (const char byte : take(bytes)) value = value << 8 | static_cast<std::uint8_t>(byte);
    return value;
  }

  std::string name() {
    std::string text;
    std::size_t resume_at = 0;
    int pointers = 0;
    while (const std::size_t length = number(1)) {
      if (length >= 0xC0) {
        const std::size_t target = (length & 0x3F) << 8 | number(1);
        if (pointers++ == 0) resume_at = at;
        at = target;
      } else {
        if (!text.empty()) text += '.';
        text += take(length);
        failed = failed || length > dns_label_bytes_max;
      }
      failed = failed || pointers > dns_pointers_max || text.size() > dns_name_bytes_max;
    }
    if (pointers > 0) at = resume_at;
    return text;
  }

  std::string_view packet;
  std::size_t at = 0;
  bool failed = false;
};

// Encodes each number in 16 bits.
inline std::string dns_numbers(std::initializer_list<std::size_t> numbers) {
  std::string out;
  for (const std::size_t number : numbers) {
    out += static_cast<char>(number >> 8);
    out += static_cast<char>(number);
  }
  return out;
}

// Encodes without compression. Labels are truncated to 63 bytes.
inline std::string dns_name(std::string_view name) {
  std::string out;
  while (!name.empty()) {
    const std::string_view label = take_until(name, '.').substr(0, dns_label_bytes_max);
    if (!label.empty()) out.append(1, static_cast<char>(label.size())).append(label);
  }
  return out + '\0';
}

}  // namespace gossipod::app
