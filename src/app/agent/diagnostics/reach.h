// Reach: the test of who reaches whom. One query of Serf's names up to 32 members; each of them
// that is an agent of ours pings the others, and responds with its row.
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

class Reach {
 public:
  struct Listener {
    // An error comes before on_start or never: unknown_member, too_large, busy.
    SerfAsync::Done<ReachTable> on_done{};
    std::function<void(const ReachTable&)> on_start = [](const auto&) {};
    std::function<void(const ReachTable::Entry&)> on_row = [](const auto&) {};
  };

  explicit Reach(Context& context) : context_{context} {}

  // No names: those in trouble, ourselves, the accusers, then others.
  void test(std::vector<std::string> names, Listener listener);
  // Until the next test may begin.
  [[nodiscard]] std::chrono::seconds pause() const;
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
