#include "base/endpoint_text.h"

#include <charconv>
#include <cstddef>

namespace gossipod {

void EndpointText::assign(const Endpoint& endpoint) {
  size_ = 0;
  if (endpoint.is_v4()) {
    append_v4(endpoint.address());
  } else {
    append("[");
    append_v6(endpoint.address());
    append("]");
  }
  append(":");
  append_number(endpoint.port, 10);
  text_[size_] = '\0';
}

void EndpointText::assign_ip(const Endpoint& endpoint) {
  size_ = 0;
  if (endpoint.is_v4()) {
    append_v4(endpoint.address());
  } else {
    append_v6(endpoint.address());
  }
  text_[size_] = '\0';
}

void EndpointText::append(std::string_view text) {
  for (const char letter : text) text_[size_++] = letter;
}

void EndpointText::append_number(unsigned number, int base) {
  char* const end = std::to_chars(&text_[size_], &text_.back(), number, base).ptr;
  size_ = static_cast<std::uint8_t>(end - text_.data());
}

void EndpointText::append_v4(Bytes address) {
  for (std::size_t i = 0; i < address.size(); ++i) {
    if (i > 0) append(".");
    append_number(address[i], 10);
  }
}

// RFC 5952: "::" replaces the first of the longest runs of two or more zero groups.
void EndpointText::append_v6(Bytes address) {
  constexpr std::size_t groups = 8;
  const auto group = [&](std::size_t i) { return 256U * address[2 * i] + address[2 * i + 1]; };
  std::size_t gap_begin = groups;
  std::size_t gap_size = 1;
  for (std::size_t i = 0, zeros = 0; i < groups; ++i) {
    zeros = group(i) == 0 ? zeros + 1 : 0;
    if (zeros <= gap_size) continue;
    gap_size = zeros;
    gap_begin = i + 1 - zeros;
  }
  if (gap_begin == 0 && gap_size == 6) {  // an IPv4-compatible address
    append("::");
    return append_v4(address.last(4));
  }
  for (std::size_t i = 0; i < groups; ++i) {
    if (i == gap_begin) {
      append("::");
      i += gap_size - 1;
      continue;
    }
    if (i > 0 && i != gap_begin + gap_size) append(":");
    append_number(group(i), 16);
  }
}

}  // namespace gossipod
