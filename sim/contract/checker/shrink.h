// Reduces a history to the records that show one violation.
#pragma once

#include "report.h"

namespace gossipod::sim::contract {

// Removes records as long as the same obligation stays violated. It keeps those whose absence would
// misrepresent the run: the faults in the obligation's period, and what the accused process saw of
// the remaining messages and of the other party. The effort is bounded, so a violation that needs
// thousands of records may keep more than that.
[[nodiscard]] Records shrink(const History& history, const Obligation& violated);

// The violation in words, and its shortest history.
[[nodiscard]] std::string explain(const History& history, const Violation& violation);

}  // namespace gossipod::sim::contract
