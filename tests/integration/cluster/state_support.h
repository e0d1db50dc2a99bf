// Helpers for the tests of replicated state on real sockets.
#pragma once

#include <gossipod/gossipod.h>
#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <string_view>
#include <utility>

#include "integration/cluster/world.h"

namespace gossipod::test {

using Contents = std::map<std::string, std::string>;

// Never declares a member dead, so that a busy machine cannot make a map disappear.
inline ConfigBuilder with_state(std::string_view name) {
  ConfigBuilder builder = quick(name);
  builder.with_state(true).with_suspicious_timeout(2 * patience).with_refusals(false);
  return builder;
}

inline Gossipod joined_to(const Gossipod& seed, const ConfigBuilder& config, Parts parts = {}) {
  Gossipod node = started(built(config), std::move(parts));
  const auto joined = node.join(address(seed), patience);
  EXPECT_TRUE(joined) << (joined ? "" : to_string(joined.error()));
  return node;
}

inline std::optional<Contents> contents(const std::optional<State>& state) {
  if (!state) return std::nullopt;
  Contents all;
  for (const auto [key, value] : *state) all.emplace(key, value);
  return all;
}

inline Stamp stamp_of(const std::optional<State>& state) {
  return state ? state->stamp() : Stamp{};
}

// Waits until the reader holds exactly this map for the owner, or none for nullopt.
inline bool reads(const Gossipod& reader, std::string_view owner,
                  const std::optional<Contents>& expected) {
  return eventually([&] { return contents(reader.state(owner)) == expected; });
}

// Replaces the whole map.
inline StateBatch replace_with(const Contents& entries) {
  StateBatch batch;
  batch.clear();
  for (const auto& [key, value] : entries) batch.set(key, value);
  return batch;
}

// Random bytes, so that compression cannot fit a large value into a datagram.
inline std::string incompressible(std::size_t size, unsigned seed) {
  std::mt19937 random{seed};
  std::string bytes(size, '\0');
  for (char& byte : bytes) byte = static_cast<char>(random());
  return bytes;
}

// A map of exactly limits::state_map_bytes_max bytes.
inline Contents full_map(std::size_t keys, unsigned seed) {
  Contents all;
  for (unsigned i = 0; i < keys; ++i) {
    const std::string key = "key/" + std::to_string(i);
    all[key] = incompressible(limits::state_map_bytes_max / keys - key.size(), seed + i);
  }
  return all;
}

template <class T>
Errc error_of(const Result<T>& result) {
  return result ? Errc{} : result.error().code;
}

}  // namespace gossipod::test
