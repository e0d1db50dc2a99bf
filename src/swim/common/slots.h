// Slots: a vector whose items keep their index. The index of a removed item is used again.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

namespace gossipod::swim {

template <class T>
class Slots {
 public:
  std::uint32_t add(T item) {
    ++size_;
    if (free_.empty()) {
      items_.push_back(std::move(item));
      return static_cast<std::uint32_t>(items_.size() - 1);
    }
    const std::uint32_t slot = free_.back();
    free_.pop_back();
    items_[slot] = std::move(item);
    return slot;
  }
  void remove(std::uint32_t slot) {
    items_[slot] = T{};
    free_.push_back(slot);
    --size_;
  }
  [[nodiscard]] T& operator[](std::uint32_t slot) { return items_[slot]; }
  [[nodiscard]] const T& operator[](std::uint32_t slot) const { return items_[slot]; }
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t slots() const { return items_.size(); }

 private:
  std::vector<T> items_;
  std::vector<std::uint32_t> free_;
  std::size_t size_ = 0;
};

}  // namespace gossipod::swim
