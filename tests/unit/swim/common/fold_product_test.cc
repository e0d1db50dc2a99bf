#include "swim/common/fold_product.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "base/rng.h"

namespace gossipod::swim {
namespace {

constexpr std::uint64_t all = ~std::uint64_t{0};

// (2^64 - 1)^2 is 2^128 - 2^65 + 1.
static_assert(fold_product_by_halves(all, all) == ((all - 1) ^ 1));
static_assert(fold_product_by_halves(all, 0) == 0);
static_assert(fold_product_by_halves(all, 1) == all);
static_assert(fold_product_by_halves(std::uint64_t{1} << 63, 2) == 1);

TEST(FoldProduct, ByHalvesIsTheSame) {
  Rng rng{1};
  for (int i = 0; i < 100'000; ++i) {
    // Vary the magnitude to cover different carries between the halves.
    const std::uint64_t a = rng.next() >> rng.below(64);
    const std::uint64_t b = rng.next() >> rng.below(64);
    ASSERT_EQ(fold_product_by_halves(a, b), fold_product(a, b)) << a << " " << b;
    ASSERT_EQ(fold_product_by_halves(~a, ~b), fold_product(~a, ~b)) << a << " " << b;
  }
}

}  // namespace
}  // namespace gossipod::swim
