// RowIndex: a hash index of member table rows, by name or by endpoint. It uses open addressing with
// four bytes per slot. The caller supplies the hash and the comparison.
//
// Threads: not thread-safe. Allocates when it grows, and never shrinks.
#pragma once

#include <gossipod/limits.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace gossipod::swim {

inline constexpr std::uint32_t no_slot = 0xffff'ffffu;

class RowIndex {
 public:
  // Returns the row with this hash that satisfies `is`, or no_slot.
  template <class Is>
  [[nodiscard]] std::uint32_t find(std::uint32_t hash, Is is) const {
    if (slots_.empty()) return no_slot;
    const std::size_t mask = slots_.size() - 1;
    for (std::size_t at = hash & mask; !slots_[at].empty(); at = (at + 1) & mask) {
      if (slots_[at].may_be(hash) && is(slots_[at].row())) return slots_[at].row();
    }
    return no_slot;
  }

  // `hash_of` returns the hash of an indexed row.
  template <class HashOf>
  void add(std::uint32_t hash, std::uint32_t row, HashOf hash_of) {
    if ((count_ + 1) * 4 > slots_.size() * 3) {
      std::vector<Slot> old(std::max<std::size_t>(16, slots_.size() * 2));
      old.swap(slots_);
      for (const Slot& slot : old) {
        if (!slot.empty()) place(hash_of(slot.row()), slot);
      }
    }
    place(hash, Slot{hash, row});
    ++count_;
  }

  // The row must be in the index.
  template <class HashOf>
  void remove(std::uint32_t hash, std::uint32_t row, HashOf hash_of) {
    const std::size_t mask = slots_.size() - 1;
    std::size_t hole = hash & mask;
    while (slots_[hole].row() != row) hole = (hole + 1) & mask;
    // Backward-shift deletion, as in IdentityPool.
    for (std::size_t next = (hole + 1) & mask; !slots_[next].empty(); next = (next + 1) & mask) {
      const std::size_t home = hash_of(slots_[next].row()) & mask;
      if (((next - home) & mask) >= ((next - hole) & mask)) {
        slots_[hole] = slots_[next];
        hole = next;
      }
    }
    slots_[hole] = Slot{};
    --count_;
  }

  // For batched lookups: expect() prefetches the slot, and likely() returns the probable row.
  void expect(std::uint32_t hash) const { __builtin_prefetch(&slots_[hash & (slots_.size() - 1)]); }
  [[nodiscard]] std::uint32_t likely(std::uint32_t hash) const {
    return find(hash, [](std::uint32_t) { return true; });
  }

  [[nodiscard]] std::size_t bytes() const { return slots_.capacity() * sizeof(Slot); }

 private:
  // A row number and the high bits of its hash, which avoid most comparisons.
  class Slot {
   public:
    Slot() = default;
    Slot(std::uint32_t hash, std::uint32_t row) : bits_{(hash & tag_mask) | row} {}
    [[nodiscard]] bool empty() const { return bits_ == no_slot; }
    [[nodiscard]] bool may_be(std::uint32_t hash) const {
      return (bits_ & tag_mask) == (hash & tag_mask);
    }
    [[nodiscard]] std::uint32_t row() const { return bits_ & ~tag_mask; }

   private:
    // The highest row number is unused, so that an occupied slot never equals no_slot.
    static constexpr std::uint32_t row_bits = 21;
    static constexpr std::uint32_t tag_mask = ~((1u << row_bits) - 1);
    static_assert(limits::members_max < (1u << row_bits) - 1);
    std::uint32_t bits_ = no_slot;
  };

  void place(std::uint32_t hash, Slot slot) {
    const std::size_t mask = slots_.size() - 1;
    std::size_t at = hash & mask;
    while (!slots_[at].empty()) at = (at + 1) & mask;
    slots_[at] = slot;
  }

  std::vector<Slot> slots_;  // the size is a power of two
  std::size_t count_ = 0;
};

}  // namespace gossipod::swim
