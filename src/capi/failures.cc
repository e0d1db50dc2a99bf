#include "capi/failures.h"

#include <cstddef>
#include <cstdint>

namespace gossipod::capi {
namespace {

// Returns the last UTF-8 character boundary at or before `most`, or `most` for invalid UTF-8.
std::size_t cut(std::string_view text, std::size_t most) {
  const auto inside = [&](std::size_t at) {
    return (static_cast<std::uint8_t>(text[at]) & 0xC0u) == 0x80u;
  };
  constexpr std::size_t longest = 4;
  std::size_t end = most;
  while (end > 0 && most - end < longest - 1 && inside(end)) --end;
  return inside(end) ? most : end;
}

}  // namespace

void copy_text(std::string_view text, char* to, std::size_t room) noexcept {
  if (room == 0) return;
  const std::size_t size = text.size() < room ? text.size() : cut(text, room - 1);
  text.copy(to, size);
  to[size] = '\0';
}

gossipod_status fail(gossipod_error* error, Errc code, std::string_view field,
                     std::string_view detail) noexcept {
  const auto status = static_cast<gossipod_status>(code);
  if (error == nullptr) return status;
  error->code = status;
  copy_text(field, error->field, sizeof error->field);
  copy_text(detail, error->detail, sizeof error->detail);
  return status;
}

}  // namespace gossipod::capi
