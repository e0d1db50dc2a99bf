// A key is in memory only in the keyring, and nowhere after it has been removed.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>
#include <fstream>
#include <optional>
#include <random>
#include <sstream>
#include <string>
#include <vector>

#include "integration/cluster/world.h"

namespace gossipod::test {
namespace {

void wipe(std::vector<std::uint8_t>& bytes) {
  volatile std::uint8_t* const at = bytes.data();
  for (std::size_t i = 0; i < bytes.size(); ++i) at[i] = 0;
}

// A random key that is stored masked, and exists in plain form only during lend().
class HiddenKey {
 public:
  HiddenKey() {
    std::random_device draw;
    for (std::uint8_t& byte : masked_) byte = static_cast<std::uint8_t>(draw());
  }
  template <class Use>
  void lend(Use use) const {
    std::vector<std::uint8_t> key;
    key.reserve(size);
    for (const std::uint8_t byte : masked_) key.push_back(byte ^ mask);
    use(Bytes{key});
    wipe(key);
  }
  // Half a key counts as a match, because reuse of freed memory may overwrite the start.
  [[nodiscard]] bool half_is_at(const std::uint8_t* bytes) const {
    const auto same = [&](std::size_t from) {
      for (std::size_t i = 0; i < half; ++i) {
        if ((bytes[i] ^ mask) != masked_[from + i]) return false;
      }
      return true;
    };
    return same(0) || same(half);
  }
  static constexpr std::size_t half = 16;

 private:
  static constexpr std::size_t size = 2 * half;
  static constexpr std::uint8_t mask = 0xa5;
  std::array<std::uint8_t, size> masked_{};
};

// Counts key halves in this process's writable memory, excluding the main thread's stack.
std::size_t halves_in_memory(const HiddenKey& key) {
  static std::array<std::uint8_t, (64 << 10) + HiddenKey::half> window;
  const auto window_at = reinterpret_cast<std::uintptr_t>(window.data());
  const int memory = ::open("/proc/self/mem", O_RDONLY | O_CLOEXEC);
  EXPECT_GE(memory, 0);
  std::size_t found = 0;
  std::ifstream maps{"/proc/self/maps"};
  for (std::string line; std::getline(maps, line);) {
    std::uintptr_t at = 0;
    std::uintptr_t end = 0;
    char dash = 0;
    std::string rights;
    std::istringstream{line} >> std::hex >> at >> dash >> end >> rights;
    if (!rights.contains('w') || line.ends_with("[stack]")) continue;
    while (at < end) {
      const std::size_t wanted = std::min<std::size_t>(window.size(), end - at);
      const ssize_t size = ::pread(memory, window.data(), wanted, static_cast<off_t>(at));
      if (size < ssize_t{HiddenKey::half}) break;  // unmapped or unreadable
      const std::size_t places = static_cast<std::size_t>(size) - HiddenKey::half + 1;
      const bool untouched = window[0] == 0 && std::memcmp(window.data(), &window[1], places) == 0;
      for (std::size_t i = 0; i < places && !untouched; ++i) {
        const bool ours = at + i >= window_at && at + i < window_at + window.size();
        if (!ours && key.half_is_at(window.data() + i)) ++found;
      }
      at += places;
    }
  }
  ::close(memory);
  return found;
}

std::string hex(Bytes bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string text;
  for (const std::uint8_t byte : bytes) {
    text += digits[byte >> 4];
    text += digits[byte & 0xf];
  }
  return text;
}

TEST(Secrets, AKeyIsInTheKeyringAndNowhereElse) {
  const HiddenKey first;
  const HiddenKey second;
  const HiddenKey third;
  std::optional<Gossipod> node;
  first.lend([&](Bytes key) {
    second.lend([&](Bytes other) {
      node.emplace(started(built(quick("a").with_key(hex(key)).with_key(other))));
    });
  });
  third.lend([&](Bytes key) {
    EXPECT_TRUE(node->add_key(key));
    EXPECT_TRUE(node->use_key(key));
  });
  for (std::vector<std::uint8_t>& key : node->keys()) wipe(key);

  const std::size_t in_keyring = halves_in_memory(third);
  EXPECT_GT(in_keyring, 0u);
  EXPECT_EQ(halves_in_memory(first), in_keyring);  // it came with the configuration
  first.lend([&](Bytes key) { EXPECT_TRUE(node->remove_key(key)); });
  second.lend([&](Bytes key) { EXPECT_TRUE(node->remove_key(key)); });
  EXPECT_EQ(halves_in_memory(first), 0u);
  EXPECT_EQ(halves_in_memory(second), 0u);
  EXPECT_EQ(halves_in_memory(third), in_keyring);
  node.reset();
  EXPECT_EQ(halves_in_memory(third), 0u);
}

}  // namespace
}  // namespace gossipod::test
