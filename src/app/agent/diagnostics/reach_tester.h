// ReachTester: runs the reachability test. A Serf query names up to 32 members. Each gossipod agent
// among them pings the others and responds with its row of round-trip times.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "app/agent/catalog/context.h"
#include "app/agent/diagnostics/reach_table.h"

namespace gossipod::app::agent {

inline constexpr std::string_view reach_query = "gossipod-reach";

class ReachTester {
 public:
  struct Listener {
    // Errors (unknown_member, too_large, busy) are only reported before on_start.
    SerfAsync::Done<ReachTable> on_done{};
    std::function<void(const ReachTable&)> on_start = [](const auto&) {};
    std::function<void(const ReachTable::Entry&)> on_row = [](const auto&) {};
  };

  explicit ReachTester(Context& context) : context_{context} {}

  // Without names, selects suspected and failed members, this agent, their accusers, then others.
  void test(std::vector<std::string> names, Listener listener);
  // Time until the next test is allowed.
  [[nodiscard]] std::chrono::seconds retry_after() const;
  void on_query(const serf::Event& query);

 private:
  using Time = std::chrono::steady_clock::time_point;
  struct Test {
    ReachTable table;
    Listener listener;
  };
  [[nodiscard]] std::vector<std::string> default_names() const;
  void ask(const std::shared_ptr<Test>& test);
  void collect(const std::shared_ptr<Test>& test, const Serf::Query& query);

  Context& context_;
  Time next_test_;
  Time next_answer_;
};

}  // namespace gossipod::app::agent
