// Board: memory that the sender shares with its receiver processes. Each receiver counts its
// messages there, so that counting needs no system call.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

namespace gossipod::bench {

// A message ends with its number.
inline constexpr std::size_t number_bytes = sizeof(std::uint64_t);

// One receiver's results. Only one of its threads writes them.
struct alignas(128) Tally {
  void count(std::string_view message) {
    std::uint64_t number = 0;
    std::memcpy(&number, message.data() + message.size() - number_bytes, number_bytes);
    sum.store(sum.load(std::memory_order_relaxed) + number, std::memory_order_relaxed);
    messages.store(messages.load(std::memory_order_relaxed) + 1, std::memory_order_release);
  }

  std::atomic<std::uint64_t> messages{0};
  std::atomic<std::uint64_t> sum{0};  // of their numbers
  std::atomic<bool> ready{false};
};

class Board {
 public:
  static constexpr std::size_t receivers_max = 256;

  // Call before fork(). It lasts as long as the process.
  [[nodiscard]] static Board& create();

  void publish_address(const std::string& address);
  [[nodiscard]] std::string await_address() const;
  [[nodiscard]] Tally& tally(std::size_t receiver) { return tallies_.at(receiver); }

 private:
  std::array<Tally, receivers_max> tallies_;
  std::array<char, 128> address_{};
  std::atomic<bool> has_address_{false};
};

}  // namespace gossipod::bench
