// History: the events that the members of one run reported, and what follows from them.
#pragma once

#include <gossipod/swim/types.h>

#include <optional>
#include <string>
#include <vector>

#include "truth.h"

namespace gossipod::sim::schedules {

struct Report {
  using Kind = swim::Event::Kind;
  Duration at{};  // negative during the warm-up
  std::size_t by = 0;
  Kind kind{};
  std::size_t about = 0;
  Incarnation incarnation{};
  std::optional<std::size_t> accuser{};
  Evidence evidence = Evidence::none;
  Duration silence{};  // since anything from `about` last reached `by`

  [[nodiscard]] std::string text() const;
};

// What a member's current process had reported by some time.
struct View {
  Members live = 0;   // other members that it counts as alive or suspect
  Members known = 0;  // those that it ever counted
  bool isolated = false;

  void apply(const Report& report);
};

struct History {
  std::vector<Report> reports;  // in order of time
  Duration end{};

  [[nodiscard]] View view(const Truth& truth, std::size_t member, Duration time) const;
  // One line for each report after the warm-up.
  [[nodiscard]] std::string timeline() const;
};

}  // namespace gossipod::sim::schedules
