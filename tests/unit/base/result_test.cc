// Result's std::expected interface, and its diagnostics for unchecked access.
#include <gossipod/error.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>

namespace gossipod {
namespace {

const Error refused{Errc::timed_out, "10.0.0.7:7946", "no answer"};

Result<std::string> text(bool good) {
  if (!good) return refused;
  return std::string{"text"};
}

TEST(Result, HasTheNamesOfStdExpected) {
  EXPECT_EQ(text(true).value(), "text");
  EXPECT_EQ(text(true).value_or("other"), "text");
  EXPECT_EQ(text(false).value_or("other"), "other");
  const auto failed = text(false);
  EXPECT_EQ(failed.value_or("other"), "other");
  EXPECT_EQ(failed.error().code, Errc::timed_out);
  auto changed = text(true);
  changed.value() += "s";
  EXPECT_EQ(*changed, "texts");
}

TEST(Result, MovesWhatCannotBeCopied) {
  auto result = Result<std::unique_ptr<int>>{std::make_unique<int>(3)};
  const std::unique_ptr<int> moved = std::move(result).value();
  EXPECT_EQ(*moved, 3);
  EXPECT_EQ(Result<std::unique_ptr<int>>{refused}.value_or(nullptr), nullptr);
}

TEST(ResultDeathTest, AccessWithoutAValuePrintsTheError) {
  const std::string said = "10.0.0.7:7946: no answer";
  EXPECT_DEATH(static_cast<void>(*text(false)), said);
  EXPECT_DEATH(static_cast<void>(text(false).value()), said);
  EXPECT_DEATH(static_cast<void>(text(false)->size()), said);
  EXPECT_DEATH(static_cast<void>(*Result<void>{refused}), said);
  EXPECT_DEATH(static_cast<void>(text(true).error()), "holds a value");
}

}  // namespace
}  // namespace gossipod
