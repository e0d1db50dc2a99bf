// An invalid argument is reported with its name and a reason, is not read out of bounds, and has no
// effect.
#include <gossipod/c.h>
#include <gtest/gtest.h>

#include <array>
#include <cstring>
#include <string>
#include <string_view>
#include <vector>

#include "capi/failures.h"
#include "unit/capi/world.h"

namespace gossipod::test {
namespace {

constexpr std::size_t huge = SIZE_MAX / 2;  // far beyond the real buffer

TEST(CErrors, InvalidOptionStrings) {
  struct Row {
    const char* option;
    std::string_view text;
    const char* said;
  };
  const std::vector<Row> rows{
      {"colour", "red", "colour: there is no such option"},
      {"with_name", "red", "with_name: there is no such option"},
      {"port", "many", "port: \"many\": must be a number from 0 to 65535"},
      {"port", "70000", "port: \"70000\": must be a number from 0 to 65535"},
      {"port", "-1", "port: \"-1\": must be a number from 0 to 65535"},
      {"port", "", "port: \"\": must be a number from 0 to 65535"},
      {"packet_bytes", "1", "packet_bytes: 1: must be from 512 to 65507"},
      {"ack_timeout", "5", "ack_timeout: \"5\": must be a duration such as 200ms or 1.5s"},
      {"ack_timeout", "5 minutes",
       "ack_timeout: \"5 minutes\": must be a duration such as 200ms or 1.5s"},
      {"ack_timeout", "-5s", "ack_timeout: -5s: must be from 1ns to 24h"},
      {"ack_timeout", "nan", "ack_timeout: \"nan\": must be a duration such as 200ms or 1.5s"},
      {"ack_timeout", "9999999999h",
       "ack_timeout: \"9999999999h\": must be a duration such as 200ms or 1.5s"},
      {"compression", "maybe", "compression: \"maybe\": must be true or false (on or off)"},
      {"io_backend", "epoll", "io_backend: \"epoll\": must be automatic, asio or io_uring"},
      {"network_type", "\x1b[2J", "network_type: the value: must be local, lan or wan"},
      {"delegate_versions", "2:5",
       "delegate_versions: \"2:5\": must be MIN:MAX:CURRENT, each from 0 to 255, such as 2:5:5"},
      {"delegate_versions", "2:5:9", "delegate_versions: 9: must be from 2 to 5"},
      {"bind", "localhost:1", "bind: \"localhost\": must be an IP address"},
      {"name", "", "name: missing: every member needs a unique name"},
      {"name", std::string_view{"a\0b", 3}, R"(name: "a\x00b": must not have control characters)"},
      {"key", "secret", "key: not valid hex or base64 (6 characters)"},
      {"allowed", "everywhere", nullptr},
  };
  const auto config = quick("anna");
  for (const Row& row : rows) {
    gossipod_error error;
    EXPECT_EQ(
        gossipod_config_set(config.get(), row.option, row.text.data(), row.text.size(), &error),
        GOSSIPOD_INVALID_CONFIG)
        << row.option;
    EXPECT_EQ(error.code, GOSSIPOD_INVALID_CONFIG);
    if (row.said != nullptr) {
      EXPECT_EQ(std::string{error.field} + ": " + error.detail, row.said);
    }
    EXPECT_EQ(
        gossipod_config_set(config.get(), row.option, row.text.data(), row.text.size(), nullptr),
        GOSSIPOD_INVALID_CONFIG);
  }
  // None of the invalid values was stored.
  gossipod_error error;
  EXPECT_EQ(gossipod_config_check(config.get(), &error), GOSSIPOD_OK) << said(error);
}

TEST(CErrors, InvalidOptionNumbers) {
  const auto config = quick("anna");
  gossipod_error error;
  const auto refused = [&](const char* option, std::int64_t value) {
    EXPECT_EQ(gossipod_config_set_number(config.get(), option, value, &error),
              GOSSIPOD_INVALID_CONFIG);
    return std::string{error.field} + ": " + error.detail;
  };
  EXPECT_EQ(refused("port", 65'536), "port: 65536: must be a number from 0 to 65535");
  EXPECT_EQ(refused("members_max", -1), "members_max: -1: must be a number from 1 to 1048576");
  EXPECT_EQ(refused("members_max", 0), "members_max: 0: must be from 1 to 1048576");
  EXPECT_EQ(refused("compression", 2), "compression: 2: must be true or false (on or off)");
  EXPECT_EQ(refused("io_backend", 1), "io_backend: 1: must be automatic, asio or io_uring");
  EXPECT_EQ(refused("name", 1), "name: 1: must be text");
  EXPECT_EQ(refused("colour", 1), "colour: there is no such option");
  EXPECT_EQ(refused("gossip_interval", 1),
            "gossip_interval: 1ns: must be 0, for never, or at least 1ms");
  for (const std::int64_t time : {INT64_MIN, std::int64_t{-1}, INT64_MAX}) {
    EXPECT_NE(refused("stream_timeout", time).find("must be from 1ms to 24h"), std::string::npos);
  }
  EXPECT_EQ(refused(nullptr, 1), "option: the pointer is NULL");
}

// Conflicting options are accepted individually and rejected by the final check.
TEST(CErrors, ConflictingOptions) {
  const auto config = quick("anna");
  set(config.get(), "ack_timeout", "2s");
  set(config.get(), "probing_interval", "1s");
  gossipod_error error;
  EXPECT_EQ(gossipod_config_check(config.get(), &error), GOSSIPOD_INVALID_CONFIG);
  EXPECT_STREQ(error.field, "ack_timeout");
  gossipod_node* node = nullptr;
  EXPECT_EQ(gossipod_start(config.get(), nullptr, &node, &error), GOSSIPOD_INVALID_CONFIG);
  EXPECT_STREQ(error.field, "ack_timeout");
  EXPECT_EQ(node, nullptr);
}

TEST(CErrors, NullOrOversizedArguments) {
  const auto config = quick("anna");
  const auto node = started(config.get());
  gossipod_node* const at = node.get();
  gossipod_error error;
  const auto error_text = [&](gossipod_status status) {
    EXPECT_NE(status, GOSSIPOD_OK);
    EXPECT_EQ(status, error.code);
    return said(error);
  };
  const std::string null = "the pointer is NULL";
  EXPECT_EQ(error_text(gossipod_config_set(config.get(), nullptr, "x", 1, &error)),
            "invalid_config option: " + null);
  for (const std::size_t size : {std::size_t{1}, GOSSIPOD_TEXT}) {
    EXPECT_EQ(error_text(gossipod_config_set(config.get(), "label", nullptr, size, &error)),
              "invalid_config label: " + null);
    EXPECT_EQ(error_text(gossipod_remove(at, nullptr, size, &error)),
              "unknown_member member: " + null);
    EXPECT_EQ(error_text(gossipod_broadcast(at, nullptr, size, &error)),
              "invalid_config data: " + null);
  }
  EXPECT_EQ(gossipod_config_set(config.get(), "label", nullptr, 0, &error), GOSSIPOD_OK);
  EXPECT_EQ(error_text(gossipod_config_set(config.get(), "label", "x", huge, &error)),
            "invalid_config label: " + std::to_string(huge) + " bytes: must be at most 20971520");
  EXPECT_EQ(error_text(gossipod_config_add_key(config.get(), nullptr, &error)),
            "invalid_config key: " + null);
  gossipod_key key{};
  key.size = 255;
  EXPECT_EQ(error_text(gossipod_config_add_key(config.get(), &key, &error)),
            "invalid_config key: 255 bytes: must be 16, 24 or 32");
  EXPECT_EQ(error_text(gossipod_key_parse(nullptr, &key, &error)), "invalid_config key: " + null);
  EXPECT_EQ(error_text(gossipod_key_parse("abcd", &key, &error)),
            "invalid_config key: 2 bytes (given as hex): must be 16, 24 or 32");
  EXPECT_EQ(key.size, 255);

  const std::array<const char*, 2> hole{"127.0.0.1:1", nullptr};
  std::array<gossipod_status, 2> each{};
  EXPECT_EQ(error_text(gossipod_join(at, nullptr, 1, 0, nullptr, &error)),
            "invalid_address seeds: " + null);
  EXPECT_EQ(error_text(gossipod_join(at, hole.data(), 2, 0, each.data(), &error)),
            "invalid_address seeds: element 1 is NULL");
  EXPECT_EQ(each[0], GOSSIPOD_INVALID_ADDRESS);
  EXPECT_EQ(error_text(gossipod_join(at, nullptr, 0, 0, nullptr, &error)).substr(0, 15),
            "invalid_address");
  EXPECT_EQ(error_text(gossipod_set_seeds(at, hole.data(), 2, &error)),
            "invalid_address seeds: element 1 is NULL");

  const std::string long_name = "unknown_member member: 256 bytes: must be at most 255";
  EXPECT_EQ(error_text(gossipod_send(at, "x", 256, "x", 1, &error)), long_name);
  EXPECT_EQ(error_text(gossipod_send(at, "anna", 4, nullptr, 1, &error)),
            "invalid_config data: " + null);
  EXPECT_EQ(error_text(gossipod_send(at, "anna", 4, "x", huge, &error)),
            "too_large data: " + std::to_string(huge) + " bytes: must be at most 20971520");
  EXPECT_EQ(error_text(gossipod_send_reliable(at, nullptr, 1, "x", 1, 0, &error)),
            "unknown_member member: " + null);
  EXPECT_EQ(error_text(gossipod_send_reliable(at, "anna", 4, "x", huge, 0, &error)).substr(0, 14),
            "too_large data");
  EXPECT_EQ(error_text(gossipod_set_metadata(at, nullptr, 1, 0, &error)),
            "invalid_config metadata: " + null);
  EXPECT_EQ(error_text(gossipod_set_metadata(at, "x", 513, 0, &error)),
            "too_large metadata: 513 bytes: must be at most 512");
  EXPECT_EQ(error_text(gossipod_ping(at, "x", 256, nullptr, &error)), long_name);

  const std::vector<std::pair<const char*, std::string>> addresses{
      {nullptr, null},
      {"127.0.0.1", "must include a port, such as 10.0.0.1:7946"},
      {"localhost:1", "must be an IP address and a port, such as 10.0.0.1:7946"},
      {"bert/127.0.0.1:1", "must not have a name/ prefix"},
  };
  for (const auto& [address, why] : addresses) {
    EXPECT_EQ(error_text(gossipod_send_to(at, address, "x", 1, &error)),
              "invalid_address address: " + why);
  }
  EXPECT_EQ(gossipod_send_to(at, "127.0.0.1:x", "x", 1, nullptr), GOSSIPOD_INVALID_ADDRESS);

  for (const auto change : {gossipod_add_key, gossipod_use_key, gossipod_remove_key}) {
    EXPECT_EQ(error_text(change(at, nullptr, &error)), "invalid_config key: " + null);
    EXPECT_EQ(error_text(change(at, &key, &error)),
              "invalid_config key: 255 bytes: must be 16, 24 or 32");
  }
  const Own<gossipod_members> members{gossipod_members_take(at, 0)};
  EXPECT_EQ(gossipod_members_find(members.get(), nullptr, 1), nullptr);
  EXPECT_EQ(gossipod_members_find(members.get(), "anna", huge), nullptr);
}

TEST(CErrors, FreeAcceptsNull) {
  gossipod_config_free(nullptr);
  gossipod_node_free(nullptr);
  gossipod_members_free(nullptr);
  gossipod_event_free(nullptr);
  gossipod_done_free(nullptr);
  gossipod_stats_free(nullptr);
}

TEST(CErrors, AnErrorIsWrittenOnlyOnFailure) {
  gossipod_error error;
  std::memset(&error, 'x', sizeof error);
  const auto config = quick("anna");
  EXPECT_EQ(gossipod_config_check(config.get(), &error), GOSSIPOD_OK);
  EXPECT_EQ(error.field[0], 'x');
}

TEST(CErrorsDeathTest, ANullHandleAborts) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  EXPECT_DEATH(gossipod_leave(nullptr, 0, nullptr), "assertion failed: node != nullptr");
  EXPECT_DEATH(gossipod_config_check(nullptr, nullptr), "assertion failed: config != nullptr");
}

std::string cut(std::string_view text, std::size_t room) {
  std::string to(room + 1, '#');
  capi::copy_text(text, to.data(), room);
  EXPECT_EQ(to[room], '#');  // nothing is written past the buffer
  return to.substr(0, to.find('\0'));
}

TEST(CErrors, TruncatesAtCharacterBoundaries) {
  EXPECT_EQ(cut("abc", 4), "abc");
  EXPECT_EQ(cut("abcd", 4), "abc");
  EXPECT_EQ(cut("", 1), "");
  EXPECT_EQ(cut("abc", 1), "");
  const std::string mixed = "aä€😀z";  // 1, 2, 3, 4 and 1 bytes
  const std::array<std::string, 12> wanted{"",    "a",   "a",   "aä",  "aä",   "aä",
                                           "aä€", "aä€", "aä€", "aä€", "aä€😀", "aä€😀z"};
  for (std::size_t most = 0; most < wanted.size(); ++most) {
    EXPECT_EQ(cut(mixed, most + 1), wanted[most]) << most;
  }
  // Invalid UTF-8 is truncated at any byte.
  EXPECT_EQ(cut(std::string(9, '\x80'), 6), std::string(5, '\x80'));
}

}  // namespace
}  // namespace gossipod::test
