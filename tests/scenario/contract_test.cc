// The guarantees of docs/delivery.md and docs/state.md under generated schedules. To see why a seed
// fails, run `contract --explain SEED`.
#include <gtest/gtest.h>

#include <cstdint>

#include "contract/checker/json_lines.h"
#include "contract/generator/schedule.h"

namespace gossipod::sim::contract {
namespace {

Report expect_no_violation(std::uint64_t seed) {
  Report report = run(generate(seed)).report;
  for (const Violation& violation : report.violations()) {
    ADD_FAILURE() << "seed " << seed << " violates " << name_of(violation.obligation.check) << ": "
                  << violation.text;
  }
  return report;
}

TEST(Contract, GeneratedSchedulesKeepIt) {
  Report total;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) total.add_counts(expect_no_violation(seed));
  for (std::size_t index = 0; index < check_names.size(); ++index) {
    EXPECT_GT(total[static_cast<Check>(index)].verified, 0U)
        << "no schedule reaches " << check_names.at(index);
  }
}

TEST(Contract, TheSameSeedGivesTheSameHistory) {
  const auto lines = [](std::uint64_t seed) {
    const History history = run(generate(seed)).history;
    return to_json_lines(history.header, history.all());
  };
  EXPECT_EQ(lines(7), lines(7));
  EXPECT_NE(lines(7), lines(8));
}

}  // namespace
}  // namespace gossipod::sim::contract
