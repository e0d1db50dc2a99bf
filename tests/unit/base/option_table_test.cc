// The option table agrees with ConfigBuilder: defaults, ranges and value syntax.
#include "base/option_table.h"

#include <gtest/gtest.h>

#include <string>

namespace gossipod::options {
namespace {

// The option's effective value after setting it, or the error.
std::string applied(const Option& option, const Value& value) {
  ConfigBuilder builder;
  const auto set = option.set(builder.with_name("a"), value);
  if (!set) return to_string(set.error());
  if (value == Value{"tls"})
    builder.with_tls_ca_file("a")
        .with_tls_cert_file("b")
        .with_tls_key_file("c")
        .with_tls_server_name("d");
  const auto config = builder.build();
  return config ? option.show(*config) : to_string(config.error());
}

TEST(OptionTable, EveryDefaultCanBeSetAsItIsShown) {
  for (const Option& option : all()) {
    const std::string text = option.default_text();
    const std::string lan = text.substr(0, text.find(';'));
    if (!lan.empty()) {
      EXPECT_EQ(applied(option, lan), lan) << option.name;
    }
    EXPECT_EQ(find(option.name), &option);
    EXPECT_STRNE(option.help, "");
  }
  EXPECT_EQ(find("colour"), nullptr);
  EXPECT_EQ(find("ack_timeout")->default_text(), "500ms; local: 200ms; wan: 3s");
}

TEST(OptionTable, TheDocumentedRangeIsEnforced) {
  for (const Option& option : all()) {
    if (option.kind != Kind::number && option.kind != Kind::time) continue;
    EXPECT_NE(option.range_text(), "") << option.name;
    for (const std::int64_t outside : {option.range.least - 1, option.range.most + 1}) {
      ConfigBuilder builder;
      const auto set = option.set(builder, outside);
      ASSERT_FALSE(set) << option.name << " " << outside;
      EXPECT_EQ(set.error().field, option.name);
    }
  }
  EXPECT_EQ(find("gossip_interval")->range_text(), "0, or 1ms to 24h");
  EXPECT_EQ(find("label")->range_text(), "up to 255 bytes");
}

TEST(OptionTable, EveryChoiceSelectsItsOwnValue) {
  for (const Option& option : all()) {
    if (option.name == std::string_view{"network_type"}) continue;  // Config has no such field
    for (const char* const choice : option.choices) EXPECT_EQ(applied(option, choice), choice);
  }
  EXPECT_EQ(applied(*find("io_backend"), "auto"), "automatic");
  EXPECT_EQ(applied(*find("probe_order"), "round-robin"), "round_robin");
}

TEST(OptionTable, ErrorsSayWhatIsExpectedAndHideWhatMayBeAKey) {
  EXPECT_EQ(applied(*find("watch_connections"), "x"),
            "watch_connections: \"x\": must be a number from 0 to 8");
  EXPECT_EQ(applied(*find("refusals"), 2), "refusals: 2: must be true or false (on or off)");
  EXPECT_EQ(applied(*find("label"), 2), "label: 2: must be text");
  EXPECT_EQ(applied(*find("io_backend"), "AAECAwQFBgcICQoLDA0ODw=="),
            "io_backend: the value: must be automatic, asio or io_uring");
  EXPECT_EQ(applied(*find("delegate_versions"), "2, 5, 4"), "2:5:4");
  EXPECT_EQ(applied(*find("allowed"), "10.0.0.0/8 fd00::/8"), "10.0.0.0/8,fd00::/8");
}

TEST(OptionNames, CanDifferFromTheFieldsThatTheySet) {
  const auto config = ConfigBuilder{}
                          .with_name("a")
                          .with_io_backend(IoBackend::asio)
                          .with_watch_connections(3)
                          .with_final_probes(false)
                          .with_confirmation_probes(false)
                          .with_isolation_detection(false)
                          .build();
  EXPECT_EQ(config->body, Body::asio);
  EXPECT_EQ(config->bonds, 3U);
  EXPECT_FALSE(config->last_calls || config->private_checks || config->self_doubt);
  for (const char* field : {"body", "bonds", "last_calls", "private_checks", "self_doubt"}) {
    EXPECT_EQ(options::find(field), nullptr) << field;
  }
}

}  // namespace
}  // namespace gossipod::options
