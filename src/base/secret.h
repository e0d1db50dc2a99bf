// Helpers that erase keys from memory after use.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/config.h>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <vector>

namespace gossipod {

// Zeroes the bytes in a way that the compiler cannot optimize away.
inline void wipe(MutableBytes secret) {
  if (secret.empty()) return;
  std::memset(secret.data(), 0, secret.size());
  asm volatile("" : : "r"(secret.data()) : "memory");
}

inline void wipe(std::string& secret) {
  wipe({reinterpret_cast<std::uint8_t*>(secret.data()), secret.size()});
}

// A copy of a key that is zeroed on destruction.
class Secret {
 public:
  explicit Secret(Bytes key) : key_{key.begin(), key.end()} {}
  Secret(const Secret&) = delete;
  Secret& operator=(const Secret&) = delete;
  ~Secret() { wipe(key_); }
  [[nodiscard]] Bytes bytes() const { return key_; }

 private:
  std::vector<std::uint8_t> key_;
};

// Returns a copy of the configuration without keys.
[[nodiscard]] inline Config without_keys(const Config& config) {
  Config copy{config};
  for (std::vector<std::uint8_t>& key : copy.keys) wipe(key);
  copy.keys.clear();
  return copy;
}

}  // namespace gossipod
