// The checks, by the file that has them. They are written from the manual, and must not exempt
// anything that the manual does not.
#pragma once

#include "model.h"
#include "report.h"

namespace gossipod::sim::contract {

void check_deliveries(const Model& model, Report& report);   // what must be delivered or reported
void check_messages(const Model& model, Report& report);     // what must not be
void check_leaves(const Model& model, Report& report);       // the results of `leave`
void check_events(const Model& model, Report& report);       // events lead to what polls show
void check_reads(const Model& model, Report& report);        // which maps a reader may see
void check_convergence(const Model& model, Report& report);  // and which it must
void check_syncs(const Model& model, Report& report);        // the results of `sync_state`

[[nodiscard]] inline Report check(const Header& header, const Records& records,
                                  Report report = {}) {
  const Model model{header, records};
  for (const auto group : {check_deliveries, check_messages, check_leaves, check_events,
                           check_reads, check_convergence, check_syncs}) {
    group(model, report);
  }
  return report;
}

[[nodiscard]] inline Report check(const History& history) {
  return check(history.header, history.all());
}

}  // namespace gossipod::sim::contract
