#include "app/text/words.h"

#include <gtest/gtest.h>

#include <array>

namespace gossipod::app {
namespace {

using Strings = std::vector<std::string>;

TEST(Words, TheFirstAndTheRest) {
  using Pair = std::pair<std::string_view, std::string_view>;
  EXPECT_EQ(split_word(""), Pair("", ""));
  EXPECT_EQ(split_word("  members\r"), Pair("members", ""));
  EXPECT_EQ(split_word("send  b  two  words "), Pair("send", "b  two  words"));
}

TEST(Words, InQuotes) {
  struct Row {
    std::string_view text, word, rest;
  };
  const std::array rows{
      Row{R"("blue 2" hello there )", "blue 2", "hello there"},
      Row{R"('blue 2')", "blue 2", ""},
      Row{R"(  "it's"  "quoted" )", "it's", R"("quoted")"},
      Row{R"("a \"b\" \\c" d)", R"(a "b" \c)", "d"},
      Row{R"("a\x0ab\x1b" d)", "a\nb\x1b", "d"},
      Row{R"('a\x0ab')", R"(a\x0ab)", ""},
      Row{R"("a\b\xg1\x" d)", R"(a\b\xg1\x)", "d"},
      Row{R"("" d)", "", "d"},
  };
  for (const Row& row : rows) {
    const auto found = split_quoted(row.text);
    ASSERT_TRUE(found) << row.text;
    EXPECT_EQ(found->first, row.word) << row.text;
    EXPECT_EQ(found->second, row.rest) << row.text;
  }
}

TEST(Words, QuotesThatAreLetters) {
  for (const char* text : {"", "plain", "\"open", "'tis b", "o'neill", "\"a\"b c", R"("a\" b)"}) {
    EXPECT_FALSE(split_quoted(text)) << text;
  }
}

TEST(Words, ListsMayHaveBlanksAndLineEnds) {
  EXPECT_EQ(list_items("a, b"), (Strings{"a", "b"}));
  EXPECT_EQ(list_items(" a ,,b\tc\r\nd\n"), (Strings{"a", "b", "c", "d"}));
  EXPECT_EQ(list_items(" ,\r\n"), Strings{});
  EXPECT_EQ(list_items(R"("blue 2"/10.0.0.1:1 'c d',o'neill/h 'x y)"),
            (Strings{"blue 2/10.0.0.1:1", "c d", "o'neill/h", "'x", "y"}));
}

}  // namespace
}  // namespace gossipod::app
