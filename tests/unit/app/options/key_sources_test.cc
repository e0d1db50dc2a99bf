// Keys from files as people save them, from the environment, and from systemd.
#include "app/options/key_sources.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <array>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "base/key_text.h"

namespace gossipod::app {
namespace {

using namespace std::string_literals;
using Strings = std::vector<std::string>;

const std::string hex = "000102030405060708090a0b0c0d0e0f";
const std::string base64 = "AAECAwQFBgcICQoLDA0OEA==";

class KeySources : public testing::Test {
 protected:
  KeySources() {
    forget();
    std::string path = std::filesystem::temp_directory_path() / "gossipod_keys.XXXXXX";
    folder_ = mkdtemp(path.data());
  }
  ~KeySources() override {
    forget();
    std::filesystem::remove_all(folder_);
  }
  static void forget() {
    unsetenv("GOSSIPOD_KEY");
    unsetenv("CREDENTIALS_DIRECTORY");
  }

  [[nodiscard]] std::string file(const std::string& bytes, mode_t mode = 0600) const {
    std::string path = folder_ + "/gossipod.key";
    std::ofstream{path, std::ios::binary} << bytes;
    chmod(path.c_str(), mode);
    return path;
  }
  [[nodiscard]] Result<GivenKeys> from_file(const std::string& bytes) const {
    return gather_keys({}, Strings{file(bytes)});
  }

  std::string folder_;
};

// The one key where there is a %, the other one for each $.
std::string both(std::string_view text) {
  std::string bytes;
  for (const char c : text) bytes += c == '%' ? hex : c == '$' ? base64 : std::string{c};
  return bytes;
}

std::string utf16(const std::string& text, bool big_endian) {
  std::string bytes = big_endian ? "\xFE\xFF" : "\xFF\xFE";
  for (const char c : text) bytes += big_endian ? std::string{'\0', c} : std::string{c, '\0'};
  return bytes;
}

TEST_F(KeySources, FilesAsPeopleSaveThem) {
  for (const std::string& bytes :
       {both("%\n$\n"), both("# old\r%\r$"), both("%\r\n$\r\n"), both("\xEF\xBB\xBF%\n$"),
        both("# new\n\n \t%  # since May\n\n  #%\n$ \n\n"), utf16(both("%\r\n$\r\n"), false),
        utf16(both("%\n$"), true)}) {
    const auto given = from_file(bytes);
    ASSERT_TRUE(given) << bytes << to_string(given.error());
    ASSERT_EQ(given->keys.size(), 2u) << bytes;
    EXPECT_EQ(given->keys[0].back(), 15);
    EXPECT_EQ(given->keys[1].back(), 16);
    EXPECT_TRUE(given->warnings.empty());
  }
}

TEST_F(KeySources, FilesThatAreWrongSayWhereButNotWhat) {
  const std::string secret = "AAECAwQFBgcICQoLDA0OE";
  const auto broken = from_file("# keys\n" + hex + "\n" + secret + "\n");
  ASSERT_FALSE(broken);
  EXPECT_EQ(broken.error().field, "--key-file");
  EXPECT_NE(broken.error().detail.find("gossipod.key, line 3: "), std::string::npos);
  EXPECT_EQ(to_string(broken.error()).find(secret), std::string::npos);
  for (const std::string& bytes : {""s, "\n# none\n"s, std::string(100'000, '\n'), "\0"s}) {
    EXPECT_FALSE(from_file(bytes)) << bytes.size();
  }
  EXPECT_FALSE(gather_keys({}, Strings{folder_}));
}

TEST_F(KeySources, AKeyInsteadOfItsFileIsNotRepeated) {
  for (const std::string& key : {hex, base64, "/"s + base64.substr(1), base64.substr(2)}) {
    const auto given = gather_keys({}, Strings{key});
    ASSERT_FALSE(given);
    EXPECT_EQ(to_string(given.error()).find(key), std::string::npos);
  }
  for (const std::string& path : {folder_ + "/none", "none.key"s}) {
    const auto absent = gather_keys({}, Strings{path});
    EXPECT_NE(to_string(absent.error()).find(path + ": No such file"), std::string::npos);
  }
}

TEST_F(KeySources, AFileThatAnybodyMayReadIsWarnedOf) {
  const auto open = gather_keys({}, Strings{file(hex, 0644)});
  ASSERT_TRUE(open);
  ASSERT_EQ(open->warnings.size(), 1u);
  EXPECT_NE(open->warnings[0].find(folder_), std::string::npos);
  EXPECT_TRUE(gather_keys({}, Strings{file(hex, 0640)})->warnings.empty());  // a service's group
}

TEST_F(KeySources, TheEnvironmentCountsWhereNoOptionDoes) {
  setenv("GOSSIPOD_KEY", (hex + ", " + base64 + "\n").c_str(), 1);
  EXPECT_EQ(gather_keys({}, {})->keys.size(), 2u);
  EXPECT_EQ(gather_keys(Strings{base64}, {})->keys.size(), 1u);
  forget_key_variable();
  EXPECT_TRUE(gather_keys({}, {})->keys.empty());
  setenv("GOSSIPOD_KEY", "", 1);  // meant to be one
  EXPECT_EQ(gather_keys({}, {}).error().field, "GOSSIPOD_KEY");
}

TEST_F(KeySources, CredentialsOfSystemd) {
  setenv("CREDENTIALS_DIRECTORY", folder_.c_str(), 1);
  EXPECT_TRUE(gather_keys({}, {})->keys.empty());  // others, for what else the service does
  (void)file(hex, 0400);
  EXPECT_EQ(gather_keys({}, {})->keys.size(), 1u);
}

TEST_F(KeySources, KeysAreCutOutOfWhatOthersSay) {
  std::string plain = hex;
  std::string assigned = "--kye=" + base64;
  std::string name = "--name=a";
  const std::array words{plain, assigned, name};
  EXPECT_EQ(without_keys("not expected: " + assigned + " " + plain + " --name=a", words),
            "not expected: --kye=(a key) (a key) --name=a");
}

TEST_F(KeySources, BothForms) {
  EXPECT_EQ(*key_from_text(hex), *key_from_text("AAECAwQFBgcICQoLDA0ODw=="));
  EXPECT_FALSE(key_from_text("00"));
}

}  // namespace
}  // namespace gossipod::app
