// Seeds from option values, files and commands.
#include "app/seeds/seed_lists.h"

#include <gtest/gtest.h>

#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {
namespace {

using namespace std::chrono_literals;
using Texts = std::vector<std::string>;

TEST(SeedListsTest, IgnoresCommentsBlankLinesAndByteOrderMark) {
  EXPECT_EQ(*parse_list("\xef\xbb\xbf"
                        "a:1\r\n\r\n# all of them\r\n  b # the second\n\n\tdns+c:2 \nd"),
            (Texts{"a:1", "b", "dns+c:2", "d"}));
  EXPECT_EQ(*parse_list("# seeds\ra\rb\r"), (Texts{"a", "b"}));
  EXPECT_EQ(*parse_list({"\xff\xfex\0\r\0\n\0y\0", 10}), (Texts{"x", "y"}));
  EXPECT_EQ(*parse_list(""), Texts{});
  EXPECT_EQ(*parse_list("\n#\n \r\n"), Texts{});
}

TEST(SeedListsTest, SplitsOptionValues) {
  EXPECT_EQ(split_seed_list("a:1,b c\nd"), (Texts{"a:1", "b", "c", "d"}));
  EXPECT_EQ(split_seed_list("blue 2/10.0.0.1:7946, file:a b,exec:c, d"),
            (Texts{"blue 2/10.0.0.1:7946", "file:a b", "exec:c, d"}));
  EXPECT_EQ(split_seed_list(""), Texts{""});
  EXPECT_EQ(split_seed_lists({"a,file:7946", "file:/7946"}),
            (Texts{"a", "dns+file:7946", "file:/7946"}));
}

class SeedListsRead : public testing::Test {
 protected:
  void SetUp() override {
    path = testing::TempDir() + "seeds-XXXXXX";
    const int file = mkstemp(path.data());
    ASSERT_GE(file, 0);
    close(file);
  }
  void TearDown() override { std::filesystem::remove(path); }
  // Replaces the file atomically, as most programs do.
  void write(std::string_view text) const {
    std::ofstream{path + ".new"} << text;
    std::filesystem::rename(path + ".new", path);
  }
  SeedLists lists(const Texts& given) {
    return {given, [this](const std::string& why) { errors.push_back(why); },
            [this] { return stopped; }};
  }

  std::string path;
  Texts errors;
  bool stopped = false;
  SeedLists::Time now{1h};
};

TEST_F(SeedListsRead, RereadsAChangedFile) {
  write("b:1\n");
  SeedLists all = lists({"a:1", "file:" + path, "z:1"});
  EXPECT_EQ(all.seeds(), (Texts{"a:1", "z:1"}));
  EXPECT_TRUE(all.read(now, 3));
  EXPECT_EQ(all.seeds(), (Texts{"a:1", "b:1", "z:1"}));
  EXPECT_FALSE(all.read(now, 3));
  write("b:1 # the same\n");
  EXPECT_FALSE(all.read(now, 3));
  write("c:1\nd:1\n");
  EXPECT_TRUE(all.read(now, 3));
  EXPECT_EQ(all.seeds(), (Texts{"a:1", "c:1", "d:1", "z:1"}));
  EXPECT_EQ(errors, Texts{});
}

TEST_F(SeedListsRead, ReportsAnErrorOnceAndKeepsTheSeeds) {
  write("b:1\n");
  SeedLists all = lists({"file:" + path});
  EXPECT_TRUE(all.read(now, 3));
  std::filesystem::remove(path);
  EXPECT_FALSE(all.read(now, 3));
  EXPECT_FALSE(all.read(now, 3));
  EXPECT_EQ(all.seeds(), Texts{"b:1"});
  ASSERT_EQ(errors.size(), 1u);
  EXPECT_EQ(errors[0], "file:" + path + ": No such file or directory");
  write(std::string(100'000, 'x'));
  EXPECT_FALSE(all.read(now, 3));
  EXPECT_EQ(errors.size(), 2u);
  write("c:1\n");
  EXPECT_TRUE(all.read(now, 3));
  EXPECT_EQ(all.seeds(), Texts{"c:1"});
  SeedLists folder = lists({"file:" + testing::TempDir()});
  EXPECT_FALSE(folder.read(now, 3));
  EXPECT_EQ(errors.size(), 3u);
}

TEST_F(SeedListsRead, AListCannotNameAFileOrACommand) {
  write("a:1,b:1\nexec:echo c:1\nd:1,file:" + path + "\n");
  for (const std::string& source : {"file:" + path, "exec:cat " + path}) {
    errors.clear();
    SeedLists all = lists({source});
    EXPECT_TRUE(all.read(now, 1));
    EXPECT_FALSE(all.read(now, 1));
    EXPECT_EQ(all.seeds(), (Texts{"a:1", "b:1", "d:1"}));
    EXPECT_EQ(errors, Texts{source + ": ignored a nested file: or exec: seed"});
  }
}

TEST_F(SeedListsRead, RunsACommandRarelyInAStableCluster) {
  write("");
  const std::string counting = "exec:echo x >>" + path + "; wc -l <" + path;
  SeedLists all = lists({counting});
  const auto runs = [&](auto span, std::size_t members) {
    const Texts before = all.seeds();
    for (const auto end = now + span; now < end; now += 5s) all.read(now, members);
    return std::stoi(all.seeds().at(0)) - (before.empty() ? 0 : std::stoi(before[0]));
  };
  EXPECT_EQ(runs(1min, 1), 12);  // the node is alone
  // That command's output changes on every run. With constant output, polling slows down.
  SeedLists stable = lists({"exec:echo x >>" + path + "; echo a:1"});
  const auto lines = [&] {
    std::ifstream file{path};
    int count = 0;
    for (std::string line; std::getline(file, line);) ++count;
    return count;
  };
  for (int i = 0; i < 24; ++i, now += 5s) stable.read(now, 3);
  int before = lines();
  for (int i = 0; i < 12 * 60; ++i, now += 5s) stable.read(now, 3);
  EXPECT_EQ(lines() - before, 12);
  before = lines();
  stable.read(now, 2);  // a member was lost
  stable.read(now + 5s, 2);
  EXPECT_EQ(lines() - before, 2);
}

TEST_F(SeedListsRead, ReportsACommandThatFailsOrHangs) {
  SeedLists failing = lists({"exec:echo a:1; echo no cloud today >&2; exit 3"});
  EXPECT_FALSE(failing.read(now, 1));
  EXPECT_EQ(failing.seeds(), Texts{});
  ASSERT_EQ(errors.size(), 1u);
  EXPECT_TRUE(errors[0].ends_with(": exited with status 3: no cloud today")) << errors[0];
  SeedLists endless = lists({"exec:yes"});
  EXPECT_FALSE(endless.read(now, 1));
  ASSERT_EQ(errors.size(), 2u);
  EXPECT_TRUE(errors[1].ends_with("KiB")) << errors[1];
  stopped = true;
  SeedLists silent = lists({"exec:sleep 1000 | cat"});
  EXPECT_FALSE(silent.read(now, 1));
  ASSERT_EQ(errors.size(), 3u);
  EXPECT_TRUE(errors[2].ends_with("was stopped")) << errors[2];
}

}  // namespace
}  // namespace gossipod::app
