#include "base/key_text.h"

#include <gtest/gtest.h>

#include <string>

namespace gossipod {
namespace {

std::vector<std::uint8_t> counted(std::size_t size) {
  std::vector<std::uint8_t> key(size);
  for (std::size_t i = 0; i < size; ++i) key[i] = static_cast<std::uint8_t>(i);
  return key;
}

TEST(KeyText, HexAndBase64) {
  struct Row {
    const char* text;
    std::size_t size;  // of the key 00 01 02 ...
  };
  const Row rows[] = {
      {"000102030405060708090a0b0c0d0e0f", 16},
      {"000102030405060708090A0B0C0D0E0F", 16},
      {"000102030405060708090a0b0c0d0e0f1011121314151617", 24},
      {"000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f", 32},
      {"AAECAwQFBgcICQoLDA0ODw==", 16},
      {"AAECAwQFBgcICQoLDA0ODxAREhMUFRYX", 24},
      {"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=", 32},
  };
  for (const Row& row : rows) {
    const auto key = key_from_text(row.text);
    ASSERT_TRUE(key) << row.text;
    EXPECT_EQ(*key, counted(row.size)) << row.text;
  }
}

TEST(KeyText, BlanksAroundAreNoPartOfIt) {
  for (const char* text : {"AAECAwQFBgcICQoLDA0ODw==\n", " AAECAwQFBgcICQoLDA0ODw==\r\n",
                           "\t000102030405060708090a0b0c0d0e0f "}) {
    const auto key = key_from_text(text);
    ASSERT_TRUE(key) << text;
    EXPECT_EQ(*key, counted(16)) << text;
  }
}

TEST(KeyText, HexOfAKeySizeIsHex) {
  // It would be base64 of 24 bytes, too.
  const auto key = key_from_text("abababababababababababababababab");
  ASSERT_TRUE(key);
  EXPECT_EQ(*key, std::vector<std::uint8_t>(16, 0xab));
}

TEST(KeyText, ErrorsSayTheLengthAndNothingElse) {
  struct Row {
    std::string text;
    const char* detail;
  };
  const Row rows[] = {
      {"", "0 bytes (given as hex): must be 16, 24 or 32"},
      {"00112233", "4 bytes (given as hex): must be 16, 24 or 32"},
      {std::string(30, 'a'), "15 bytes (given as hex): must be 16, 24 or 32"},
      {std::string(66, 'a'), "33 bytes (given as hex): must be 16, 24 or 32"},
      {"AAECAwQFBgcICQoLDA0O", "15 bytes (given as base64): must be 16, 24 or 32"},
      {std::string(31, 'a'), "not valid hex or base64 (31 characters)"},
      {"secret", "not valid hex or base64 (6 characters)"},
      {"AAECAwQFBgcICQoLDA0OD===", "not valid hex or base64 (24 characters)"},
      {"AAECAwQFBgcICQoLDA0OD/==", "not valid hex or base64 (24 characters)"},
      {"AAEC=wQFBgcICQoLDA0ODw==", "not valid hex or base64 (24 characters)"},
      {"AAECAwQF BgcICQoLDA0ODw==", "not valid hex or base64 (25 characters)"},
  };
  for (const Row& row : rows) {
    const auto key = key_from_text(row.text);
    ASSERT_FALSE(key) << row.text;
    EXPECT_EQ(key.error().code, Errc::invalid_config);
    EXPECT_EQ(key.error().field, "key");
    EXPECT_EQ(key.error().detail, row.detail);
  }
}

TEST(KeyText, Base64SyntaxNeverReadsHex) {
  const auto key = key_from_text(std::string(32, 'a'), KeySyntax::base64);
  ASSERT_TRUE(key);
  EXPECT_EQ(key->size(), 24u);
  const auto refused = key_from_text(std::string(64, 'a'), KeySyntax::base64);
  ASSERT_FALSE(refused);
  EXPECT_TRUE(refused.error().detail.starts_with("a key is 16, 24 or 32 bytes in base64"));
}

TEST(KeyText, AKeyringFileAsEncodersAndEditorsWriteIt) {
  const std::vector<std::vector<std::uint8_t>> keys{std::vector<std::uint8_t>(16, 0xFB),
                                                    std::vector<std::uint8_t>(24, 0)};
  const std::string plain = R"(["+/v7+/v7+/v7+/v7+/v7+w==","AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"])";
  std::string utf16 = "\xFF\xFE";
  for (const char letter : plain) utf16 += {letter, '\0'};
  for (const std::string& file : {plain, utf16, "\xEF\xBB\xBF " + plain + "\r\n\n",
                                  keyring_file_text(keys), R"([ "\u002B\/v7)" + plain.substr(6)}) {
    EXPECT_EQ(keys_of_keyring_file(file).value_or(decltype(keys){}), keys) << file;
  }
  for (const std::string& file : {std::string{}, std::string{"[]"}, std::string{"[\"short\"]"},
                                  plain.substr(0, 27), plain.substr(0, 28), plain + "x"}) {
    EXPECT_FALSE(keys_of_keyring_file(file)) << file;
  }
}

}  // namespace
}  // namespace gossipod
