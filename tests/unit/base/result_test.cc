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

TEST(Result, ChainsMoveOnlyValuesAndVoid) {
  int seen = 0;
  const Result<void> done =
      Result<void>{}
          .transform([] { return std::make_unique<int>(20); })
          .or_else([](const Error& error) { return error; })
          .transform_error([](const Error& error) { return error; })
          .and_then([](std::unique_ptr<int> held) { return Result<int>{*held + 1}; })
          .transform([&](int value) { seen = 2 * value; });
  EXPECT_EQ(seen, 42);
  EXPECT_EQ(done.error_or({Errc::busy, {}, {}}).code, Errc::busy);
  Result<std::string> text{"a"};
  EXPECT_EQ(*text.transform([](auto& value) { return value += "b"; }), "ab");
  EXPECT_EQ(*text, "ab");
}

TEST(Result, AnErrorSkipsTheChainUntilItIsHandled) {
  const Result<int> failed = Error{Errc::busy, {}, "why"};
  const auto renamed = failed.and_then([](int) { return Result<void>{}; })
                           .transform([] { return 1; })
                           .transform_error([](const Error& error) {
                             return Error{error.code, "field", error.detail};
                           });
  EXPECT_EQ(to_string(renamed.error()), "field: why");
  const auto accepts = [](auto recover) {
    return requires { Result<int>{1}.or_else(recover); };
  };
  EXPECT_FALSE(accepts([](const Error&) { return 1; }));
  EXPECT_EQ(*renamed.or_else([](const Error&) { return Result<int>{7}; }), 7);
}

}  // namespace
}  // namespace gossipod
