// Validates the pointer and size arguments of the C API.
#pragma once

#include <gossipod/c.h>
#include <gossipod/endpoint.h>
#include <gossipod/error.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::capi {

// The size limit of an argument, and the errors to report.
struct TextRule {
  const char* field;
  std::size_t most;  // bytes
  Errc absent = Errc::invalid_config;
  Errc too_long = Errc::too_large;
};

// Returns a view of the argument. A size above `most` is an error, and the bytes are not read.
[[nodiscard]] Result<std::string_view> text_of(const void* text, std::size_t size,
                                               const TextRule& rule);

// An option value or a key. Each option checks its own limits later.
[[nodiscard]] Result<std::string_view> option_of(const char* text, std::size_t size,
                                                 const char* option);

// These check the size limit of a member name, a message and metadata.
[[nodiscard]] Result<std::string_view> member_of(const char* name, std::size_t size);
[[nodiscard]] Result<std::string_view> message_of(const void* data, std::size_t size);
[[nodiscard]] Result<std::string_view> metadata_of(const void* data, std::size_t size);

// Fails with invalid_address if a seed is NULL.
[[nodiscard]] Result<std::vector<std::string>> seeds_of(const char* const* seeds,
                                                        std::size_t count);
// Parses "ip:port". Fails with invalid_address otherwise.
[[nodiscard]] Result<Endpoint> endpoint_of(const char* address);

[[nodiscard]] inline gossipod_bytes bytes_of(std::string_view text) {
  return {text.data(), text.size()};
}

}  // namespace gossipod::capi
