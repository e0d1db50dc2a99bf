#include "app/text/text.h"

#include <gtest/gtest.h>

#include "base/key_text.h"

namespace gossipod::app {
namespace {

using namespace std::string_view_literals;

TEST(Text, Utf8IsTold) {
  for (const auto good : {""sv, "plain"sv, "\xC3\xA4"sv, "\xE2\x82\xAC"sv, "\xF0\x9F\x98\x80"sv,
                          "\xED\x9F\xBF"sv, "\xF4\x8F\xBF\xBF"sv, "\0"sv}) {
    EXPECT_TRUE(is_utf8(good)) << to_hex(good);
  }
  for (const auto bad : {"\x80"sv, "\xC3"sv, "\xC0\x80"sv, "\xC1\xBF"sv, "\xE0\x9F\xBF"sv,
                         "\xE2\x82"sv, "\xED\xA0\x80"sv, "\xF0\x8F\xBF\xBF"sv, "\xF4\x90\x80\x80"sv,
                         "\xF5\x80\x80\x80"sv, "\xFF"sv, "ab\xE2\x82(cd"sv}) {
    EXPECT_FALSE(is_utf8(bad)) << to_hex(bad);
  }
}

TEST(Text, FilesBecomeUtf8WithLineFeeds) {
  for (const auto file :
       {"\xC3\xA4\xF0\x9F\x98\x80\r\n"sv, "\xEF\xBB\xBF\xC3\xA4\xF0\x9F\x98\x80\r"sv,
        "\xFF\xFE\xE4\0\x3D\xD8\0\xDE\r\0\n\0"sv, "\xFF\xFE\xE4\0\x3D\xD8\0\xDE\n\0\n"sv,
        "\xFE\xFF\0\xE4\xD8\x3D\xDE\0\0\n"sv}) {
    EXPECT_EQ(plain_text(file).value_or(""), "\xC3\xA4\xF0\x9F\x98\x80\n") << to_hex(file);
  }
  EXPECT_FALSE(plain_text("\xFF\xFEx\0\x3D\xD8x\0"sv)) << "half a surrogate pair";
}

TEST(Text, StrangersCannotMoveTheCursor) {
  EXPECT_EQ(escaped("caf\xC3\xA9 \xE2\x82\xAC"), "caf\xC3\xA9 \xE2\x82\xAC");
  EXPECT_EQ(escaped("a\x1b[2Jb\n\r\x7f"), "a\\x1b[2Jb\\x0a\\x0d\\x7f");
  EXPECT_EQ(escaped("\xC2\x9B"), "\\xc2\\x9b");  // CSI in one character
  EXPECT_EQ(escaped("\xFFz\xC3"), "\\xffz\\xc3");
}

TEST(Text, Base64) {
  EXPECT_EQ(to_base64(as_bytes("")), "");
  EXPECT_EQ(to_base64(as_bytes("f")), "Zg==");
  EXPECT_EQ(to_base64(as_bytes("fo")), "Zm8=");
  EXPECT_EQ(to_base64(as_bytes("foo")), "Zm9v");
  EXPECT_EQ(to_base64(as_bytes("foobar")), "Zm9vYmFy");
  EXPECT_EQ(to_base64(as_bytes("\xFB\xEF\xFF")), "++//");
}

TEST(Text, Digest) {
  EXPECT_EQ(digest(""), "cbf29ce484222325");
  EXPECT_EQ(digest("a"), "af63dc4c8601ec8c");
  EXPECT_EQ(digest("foobar"), "85944171f73967e8");
}

}  // namespace
}  // namespace gossipod::app
