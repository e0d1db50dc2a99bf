#include <gossipod/gossipod.h>
#include <gossipod/spdlog.h>
#include <gtest/gtest.h>
#include <spdlog/sinks/ostream_sink.h>

#include <array>
#include <memory>
#include <sstream>
#include <string>
#include <string_view>

namespace gossipod {
namespace {

struct Spdlog : testing::Test {
  Spdlog() {
    logger->set_pattern("%l|%v");
    logger->set_level(spdlog::level::trace);
  }
  static void emit(Observer& observer, Fact::Level level, std::string_view reason) {
    const std::array<Fact::Field, 1> fields{{{"reason", reason}}};
    observer.on_log_record({level, Fact::Id::packet_dropped, {}, fields});
  }
  std::ostringstream out;
  std::shared_ptr<spdlog::logger> logger = std::make_shared<spdlog::logger>(
      "gossipod", std::make_shared<spdlog::sinks::ostream_sink_mt>(out));
};

TEST_F(Spdlog, LogsEachRecordAtItsLevel) {
  SpdlogObserver observer{logger};
  EXPECT_EQ(observer.level(), Fact::Level::trace);
  for (const auto level : {Fact::Level::trace, Fact::Level::debug, Fact::Level::info,
                           Fact::Level::warning, Fact::Level::error}) {
    emit(observer, level, "crc");
  }
  EXPECT_EQ(out.str(),
            "trace|packet_dropped reason=crc\ndebug|packet_dropped reason=crc\n"
            "info|packet_dropped reason=crc\nwarning|packet_dropped reason=crc\n"
            "error|packet_dropped reason=crc\n");
}

TEST_F(Spdlog, DoesNotAlterText) {
  SpdlogObserver observer{logger};
  emit(observer, Fact::Level::info, "{} {0:x} %v\nerror|forged");
  EXPECT_EQ(out.str(), "info|packet_dropped reason=\"{} {0:x} %v\\nerror|forged\"\n");
}

TEST_F(Spdlog, FollowsTheLevelOfTheLogger) {
  logger->set_level(spdlog::level::warn);
  EXPECT_EQ(SpdlogObserver{logger}.level(), Fact::Level::warning);
  SpdlogObserver observer{logger, Fact::Level::info};
  EXPECT_EQ(observer.level(), Fact::Level::info);
  emit(observer, Fact::Level::info, "unheard");
  logger->set_level(spdlog::level::info);
  emit(observer, Fact::Level::info, "heard");
  EXPECT_EQ(out.str(), "info|packet_dropped reason=heard\n");
  logger->set_level(spdlog::level::off);
  EXPECT_EQ(SpdlogObserver{logger}.level(), Fact::Level::error);
}

TEST_F(Spdlog, LogsARealNode) {
  logger->set_level(spdlog::level::info);
  Parts parts;
  parts.observer = std::make_shared<SpdlogObserver>(logger);
  const auto config = ConfigBuilder{}.with_name("anna").with_port(0).build();
  ASSERT_TRUE(config);
  auto node = Gossipod::start(*config, parts);
  ASSERT_TRUE(node);
  node->stop();
  EXPECT_EQ(out.str().rfind("info|started name=anna address=127.0.0.1:", 0), 0u) << out.str();
  EXPECT_NE(out.str().find("\ninfo|stopped\n"), std::string::npos) << out.str();
}

}  // namespace
}  // namespace gossipod
