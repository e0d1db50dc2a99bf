// Helpers for the C API tests: fast loopback configurations and RAII wrappers.
#pragma once

#include <gossipod/c.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "support/readable.h"

namespace gossipod::test {

struct Free {
  void operator()(gossipod_config* config) const { gossipod_config_free(config); }
  void operator()(gossipod_node* node) const { gossipod_node_free(node); }
  void operator()(gossipod_members* members) const { gossipod_members_free(members); }
  void operator()(gossipod_event* event) const { gossipod_event_free(event); }
  void operator()(gossipod_event_runs* runs) const { gossipod_event_runs_free(runs); }
  void operator()(gossipod_done* done) const { gossipod_done_free(done); }
  void operator()(gossipod_stats* stats) const { gossipod_stats_free(stats); }
  void operator()(gossipod_serf_members* members) const { gossipod_serf_members_free(members); }
  void operator()(gossipod_serf_event* event) const { gossipod_serf_event_free(event); }
  void operator()(gossipod_query* query) const { gossipod_query_free(query); }
  void operator()(gossipod_rendezvous* work) const { gossipod_rendezvous_free(work); }
  void operator()(gossipod_state* state) const { gossipod_state_free(state); }
  void operator()(gossipod_states* states) const { gossipod_states_free(states); }
  void operator()(gossipod_state_entries* entries) const { gossipod_state_entries_free(entries); }
  void operator()(gossipod_state_differences* all) const { gossipod_state_differences_free(all); }
};
template <class T>
using Own = std::unique_ptr<T, Free>;

// Longer than anything should take on a busy machine.
inline constexpr std::int64_t patience = GOSSIPOD_SECONDS(60);

inline std::string_view text(const gossipod_bytes& bytes) { return {bytes.data, bytes.size}; }
inline std::string said(const gossipod_error& error) {
  return std::string{gossipod_status_name(error.code)} + " " + error.field + ": " + error.detail;
}

inline void set(gossipod_config* config, const char* option, std::string_view value) {
  gossipod_error error;
  EXPECT_EQ(gossipod_config_set(config, option, value.data(), value.size(), &error), GOSSIPOD_OK)
      << said(error);
}

// Uses a free loopback port and a label that keeps other tests out.
inline Own<gossipod_config> quick(std::string_view name) {
  Own<gossipod_config> config{gossipod_config_new()};
  set(config.get(), "name", name);
  set(config.get(), "bind", "127.0.0.1:0");
  set(config.get(), "label", "capi-" + std::to_string(::getpid()));
  set(config.get(), "network_type", "local");
  set(config.get(), "gossip_interval", "20ms");
  return config;
}

inline Own<gossipod_node> started(const gossipod_config* config,
                                  const gossipod_handlers* handlers = nullptr) {
  gossipod_node* node = nullptr;
  gossipod_error error;
  EXPECT_EQ(gossipod_start(config, handlers, &node, &error), GOSSIPOD_OK) << said(error);
  return Own<gossipod_node>{node};
}
inline Own<gossipod_node> started(std::string_view name) { return started(quick(name).get()); }

inline std::string address(const gossipod_node* node) {
  std::array<char, 64> text{};
  EXPECT_LT(gossipod_local_address(node, text.data(), text.size()), text.size());
  return text.data();
}

inline void join(gossipod_node* node, const gossipod_node* seed) {
  const std::string at = address(seed);
  const std::array<const char*, 1> seeds{at.c_str()};
  gossipod_error error;
  ASSERT_EQ(gossipod_join(node, seeds.data(), 1, patience, nullptr, &error), GOSSIPOD_OK)
      << said(error);
}

// Skips to the next event of this kind about this member. Returns null on timeout.
inline Own<gossipod_event> event_of(gossipod_node* node, std::int32_t kind,
                                    std::string_view member = {}) {
  while (true) {
    Own<gossipod_event> event{gossipod_next_event(node, patience)};
    if (event == nullptr) return event;
    const bool about = event->member == nullptr || text(event->member->name) == member;
    if (event->kind == kind && (member.empty() || about)) return event;
  }
}

// Waits for the next result.
inline Own<gossipod_done> done_of(gossipod_node* node) {
  EXPECT_TRUE(readable(gossipod_done_descriptor(node), 60'000));
  return Own<gossipod_done>{gossipod_next_done(node)};
}

}  // namespace gossipod::test
