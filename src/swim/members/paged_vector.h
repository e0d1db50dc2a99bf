// PagedVector: a vector that grows in pages. A large one never moves its elements, so growth
// copies nothing and leaves no holes in the heap. The first page grows by an eighth at a time, so a
// small one wastes little.
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

namespace gossipod::swim {

template <class T>
class PagedVector {
 public:
  [[nodiscard]] T& operator[](std::size_t at) { return pages_[at / page_size][at % page_size]; }
  [[nodiscard]] const T& operator[](std::size_t at) const {
    return pages_[at / page_size][at % page_size];
  }
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t capacity() const {
    return pages_.empty() ? 0 : (pages_.size() - 1) * page_size + pages_.back().capacity();
  }

  // Has an effect only on the first page.
  void reserve(std::size_t count) {
    if (pages_.empty()) pages_.emplace_back();
    pages_.front().reserve(std::min(count, page_size));
  }
  void emplace_back() {
    if (size_ == capacity()) {
      if (size_ < page_size) {
        reserve(size_ + std::max<std::size_t>(size_ / 8, 8));
      } else {
        pages_.emplace_back().reserve(page_size);
      }
    }
    pages_.back().emplace_back();
    ++size_;
  }

 private:
  static constexpr std::size_t page_size = 256;

  std::vector<std::vector<T>> pages_;
  std::size_t size_ = 0;
};

}  // namespace gossipod::swim
