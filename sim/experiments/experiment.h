// Experiment: what is tried, in which ways and how often, and which figures come of it. One
// experiment is one table of docs/experiments.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "outcome.h"
#include "way.h"

namespace gossipod::sim::experiments {

// One number, and how large it may be at most for the last way.
struct Measure {
  std::string name;
  std::function<double(const Outcome&)> of;
  std::optional<double> most;
};

// One row of the table: a few numbers that belong together.
struct Figure {
  std::string what;
  std::vector<Measure> measures;
  std::string published;  // by others, if anybody has
  std::string modelled;   // by a prototype, or by theory
  // Its totals are scaled from the runs that were made to this many. 0: they are not.
  std::uint64_t scaled_to = 0;
  bool no_later = false;  // the first number is to be no larger than that of the first way
};

struct Runs {
  Way way;
  std::size_t seeds = 0;  // 0: not tried this way
  std::size_t quick = 0;  // seeds of the short form
};

struct Scenario {
  std::string what;
  std::vector<Runs> ways;
  // Same way, same seed: same outcome.
  std::function<Outcome(const Way&, std::uint64_t seed)> run;
  double seconds = 1;  // about what one run takes on one core
  std::vector<Figure> figures;
};

struct Experiment {
  std::string name;
  std::string about;  // a few sentences for the document
  std::vector<Scenario> scenarios;
  bool ways_are_rows = false;  // else they are columns
};

}  // namespace gossipod::sim::experiments
