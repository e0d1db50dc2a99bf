// From what is typed behind `gossipod run` to a command and its checks, or to what is wrong.
#include "app/run/run_options.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "app/options/cli.h"
#include "app/run/health_metadata.h"

namespace gossipod::app {
namespace {

using namespace std::chrono_literals;
using Words = std::vector<std::string>;

Result<RunOptions> parsed(const Words& more, const Words& command = {"--", "./server"}) {
  Words words{"run", "--name=a", "--bind=127.0.0.1:7946"};
  words.insert(words.end(), more.begin(), more.end());
  words.insert(words.end(), command.begin(), command.end());
  RunArguments arguments;
  arguments.take_command(words);
  CLI::App app;
  arguments.declare(app);
  words.erase(words.begin());
  std::ranges::reverse(words);  // CLI11 takes them from the back
  try {
    app.parse(words);
  } catch (const CLI::ParseError& error) {
    return Error{Errc::protocol, {}, arguments.explain(error, error.what())};
  }
  return arguments.options();
}

std::string complaint(const Words& more, const Words& command = {"--", "./server"}) {
  const auto options = parsed(more, command);
  return options ? "nothing" : to_string(options.error());
}

TEST(RunOptions, Defaults) {
  const auto options = parsed({});
  ASSERT_TRUE(options);
  EXPECT_EQ(options->node.config.name, "a");
  EXPECT_EQ(options->command, Words{"./server"});
  EXPECT_FALSE(options->check);
  const auto checked = parsed({"--check=true"});
  ASSERT_TRUE(checked && checked->check);
  EXPECT_EQ(checked->check->interval, 10s);
  EXPECT_EQ(checked->check->timeout, 5s);
  EXPECT_EQ(checked->check->success_before_passing, 1);
  EXPECT_EQ(checked->check->failures_before_critical, 3);
}

TEST(RunOptions, TheCommandIsTakenAsItIs) {
  const Words command{"git", "log", "--name=b", "--", "", "[a,b]", "two words", "--json"};
  Words typed = command;
  typed.insert(typed.begin(), "--");
  const auto options = parsed({"--label=blue"}, typed);
  ASSERT_TRUE(options);
  EXPECT_EQ(options->command, command);
  EXPECT_EQ(options->node.config.name, "a");
  EXPECT_FALSE(options->node.json);
}

TEST(RunOptions, ACommandThatIsMissingIsExplained) {
  EXPECT_NE(complaint({}, {}).find("gossipod run -- ./server"), std::string::npos);
  EXPECT_EQ(complaint({}, {"--"}), complaint({}, {}));
  const std::string stray = complaint({"./server"}, {});
  EXPECT_NE(stray.find("./server"), std::string::npos) << stray;
  EXPECT_NE(stray.find("follows \"--\""), std::string::npos) << stray;
}

TEST(RunOptions, OnlyRunHasACommand) {
  Words words{"node", "--", "x"};
  RunArguments{}.take_command(words);
  EXPECT_EQ(words.size(), 3U);
}

TEST(RunOptions, Checks) {
  const auto shell =
      parsed({"--check", "test -e /run/ok", "--check-interval=200ms", "--check-timeout", "1.5s"});
  ASSERT_TRUE(shell && shell->check);
  EXPECT_EQ(shell->check->target, "test -e /run/ok");
  EXPECT_EQ(shell->check->interval, 200ms);
  EXPECT_EQ(shell->check->timeout, 1500ms);
  const auto http =
      parsed({"--check-http", "http://127.0.0.1:8080/health?deep=1", "--check-successes=2"});
  ASSERT_TRUE(http && http->check);
  EXPECT_EQ(http->check->success_before_passing, 2);
  EXPECT_EQ(http->check->target, "http://127.0.0.1:8080/health?deep=1");
}

TEST(RunOptions, TheOptionToBlameIsNamed) {
  const std::string fits(metadata_room, 'm');
  EXPECT_EQ(complaint({"--check=true", "--meta=" + fits}), "nothing");
  EXPECT_EQ(complaint({"--meta=" + std::string(512, 'm')}), "nothing");
  for (const auto& [words, blamed] : std::vector<std::pair<Words, std::string>>{
           {{"--check=true", "--check-http=http://127.0.0.1:1/"}, "--check"},
           {{"--check-tcp=127.0.0.1"}, "--check-tcp"},
           {{"--check=true", "--check-failures=0"}, "--check-failures"},
           {{"--check=true", "--check-successes=0"}, "--check-successes"},
           {{"--check="}, "--check"},
           {{"--check-http=ftp://127.0.0.1:1/"}, "--check-http"},
           {{"--check=true", "--check-tls-skip-verify"}, "--check-tls-skip-verify"},
           {{"--check=true", "--check-interval=0s"}, "--check-interval"},
           {{"--check=true", "--check-timeout=soon"}, "--check-timeout"},
           {{"--check=true", "--meta=" + fits + "m"}, "--meta"},
           {{"--ack-timeout=soon"}, "--ack-timeout"}}) {
    EXPECT_NE(complaint(words).find(blamed), std::string::npos) << complaint(words);
  }
}

}  // namespace
}  // namespace gossipod::app
