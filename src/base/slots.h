// Slots: a vector whose items keep their index. The index of a released item is used again.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

namespace gossipod {

template <class T>
class Slots {
 public:
  // Returns a slot whose item is new, or is as release() has left it.
  std::uint32_t acquire() {
    if (free_.empty()) {
      items_.emplace_back();
      return static_cast<std::uint32_t>(items_.size() - 1);
    }
    const std::uint32_t slot = free_.back();
    free_.pop_back();
    return slot;
  }
  std::uint32_t add(T item) {
    const std::uint32_t slot = acquire();
    items_[slot] = std::move(item);
    return slot;
  }
  // Frees the slot, and returns its item for the caller to reset.
  T& release(std::uint32_t slot) {
    free_.push_back(slot);
    return items_[slot];
  }

  [[nodiscard]] T& operator[](std::uint32_t slot) { return items_[slot]; }
  [[nodiscard]] const T& operator[](std::uint32_t slot) const { return items_[slot]; }
  [[nodiscard]] std::size_t size() const { return items_.size() - free_.size(); }
  [[nodiscard]] const std::vector<T>& all() const { return items_; }  // also the free ones

 private:
  std::vector<T> items_;
  std::vector<std::uint32_t> free_;
};

}  // namespace gossipod
