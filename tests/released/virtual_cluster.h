// What the tests of the later C++ API share: nodes in virtual time, and checks that compile
// quickly.
#pragma once

#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <memory>
#include <string_view>

// One call instead of the code that EXPECT_TRUE expands to.
#define CHECK(...) released::check(static_cast<bool>(__VA_ARGS__), #__VA_ARGS__, __FILE__, __LINE__)

namespace released {

inline void check(bool holds, const char* what, const char* file, int line) {
  if (!holds) ADD_FAILURE_AT(file, line) << what;
}

template <class Enum>
void expect_named(Enum value, int number, const char* name) {
  check(static_cast<int>(value) == number && std::string_view{to_string(value)} == name, name,
        __FILE__, __LINE__);
}

struct VirtualCluster : testing::Test {
  VirtualCluster() { parts.loop = loop; }

  static gossipod::Config config(std::string_view name, std::string_view address) {
    return *gossipod::ConfigBuilder{}.with_name(name).with_bind(address).with_key(key).build();
  }

  static constexpr const char* key = "MTExMTExMTExMTExMTExMQ==";
  std::shared_ptr<gossipod::VirtualLoop> loop = std::make_shared<gossipod::VirtualLoop>();
  gossipod::Parts parts;
};

}  // namespace released
