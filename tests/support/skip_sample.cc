// Input for ran_test.py: what the installed GoogleTest reports when a case is skipped.
#include <gtest/gtest.h>

TEST(Sample, Passes) { SUCCEED(); }
TEST(Sample, Skips) { GTEST_SKIP() << "needs a larger machine"; }
