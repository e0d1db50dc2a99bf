// The encoding of the messages between tied members and their agent.
#include "app/services/drain_message.h"

#include <gtest/gtest.h>

#include <utility>
#include <vector>

namespace gossipod::app {
namespace {

TEST(DrainMessage, GoldenText) {
  using enum DrainMessage::Kind;
  const std::vector<std::pair<DrainMessage, std::string>> cases{
      {{request, 7, {{{"web", 80}, {"cron", 0}}}, "x, y"},
       "gossipod_drains?,7,web:80:s;cron:0:s,x, y"},
      {{request, 7, {}, "x", "0f"}, "gossipod_drains?,7/0f,,x"},
      {{response, 7, {{{"web", 80}}, true}, "a"}, "gossipod_drains=,7,*;web:80:s,a"},
      {{changed, 0, {}, "a"}, "gossipod_drains!,0,,a"}};
  for (const auto& [message, text] : cases) {
    EXPECT_EQ(encode_drain_message(message), text);
    EXPECT_EQ(decode_drain_message(text), message);
  }
}

TEST(DrainMessage, GoldenDigest) {
  EXPECT_EQ(fixed_tags_digest({{"role", "db"}, {"p", "1"}, {"health", "x"}, {"gossipod_svc", "*"}}),
            "b796df4600057db0");
}

TEST(DrainMessage, OtherTextIsNoMessage) {
  for (const char* text : {"", "hello", "gossipod_drains,1,,a", "gossipod_drains=,,,a",
                           "gossipod_drains=,1x,,a", "gossipod_drains=,18446744073709551616,,a",
                           "gossipod_drains=,1,web,a", "gossipod_drains=,1,,"})
    EXPECT_FALSE(decode_drain_message(text)) << text;
  EXPECT_FALSE(decode_drain_message("gossipod_drains=,1,," + std::string(5000, 'a')));
}

}  // namespace
}  // namespace gossipod::app
