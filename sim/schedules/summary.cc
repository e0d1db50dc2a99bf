#include "summary.h"

#include <algorithm>
#include <set>

namespace gossipod::sim::schedules {
namespace {

Duration percentile(std::vector<Duration> samples, std::size_t percent) {
  const auto rank = static_cast<std::ptrdiff_t>((samples.size() * percent + 99) / 100 - 1);
  std::ranges::nth_element(samples, samples.begin() + rank);
  return *(samples.begin() + rank);
}

std::string percentile_text(const std::vector<Duration>& samples, std::size_t percent) {
  return samples.empty() ? "-" : seconds_text(percentile(samples, percent));
}

}  // namespace

void Summary::add(const Schedule& schedule, const Trial& trial) {
  const bool is_timed = trial.ours.is_timed && (!trial.reference || trial.reference->is_timed);
  // False deaths are counted over the same span under both rules.
  const Duration end = trial.reference ? trial.reference->history.end : trial.ours.history.end;
  const auto record = [&](Column& column, const Outcome& outcome, Duration allowance = {}) {
    if (is_timed) column.detections.push_back(std::max(outcome.detection - allowance, Duration{}));
    for (const Duration at : outcome.false_deaths) column.false_deaths += at <= end ? 1 : 0;
  };
  std::set<Family> families;
  for (const Fault& fault : schedule.faults) families.insert(fault.family);
  for (const Family family : families) {
    Row& row = rows_[{family, schedule.profile}];
    ++row.schedules;
    row.compared = trial.reference.has_value();
    // gossipod extends its timeouts by the round trip of a slow member.
    record(row.ours, trial.ours, Bounds{schedule}.slowness);
    if (trial.reference) record(row.reference, *trial.reference);
  }
}

std::string Summary::table() const {
  std::string text =
      "| family | profile | schedules | timed | median | memberlist | 99 % | memberlist "
      "| false positives | memberlist |\n"
      "| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |\n";
  for (const auto& [key, row] : rows_) {
    for (const std::string& cell :
         {std::string{name_of(key.first)}, std::string{name_of(key.second)},
          std::to_string(row.schedules), std::to_string(row.ours.detections.size()),
          percentile_text(row.ours.detections, 50), percentile_text(row.reference.detections, 50),
          percentile_text(row.ours.detections, 99), percentile_text(row.reference.detections, 99),
          std::to_string(row.ours.false_deaths),
          row.compared ? std::to_string(row.reference.false_deaths) : "-"}) {
      text += "| " + cell + " ";
    }
    text += "|\n";
  }
  return text;
}

std::vector<std::string> Summary::regressions() const {
  std::vector<std::string> found;
  for (const auto& [key, row] : rows_) {
    if (!row.compared) continue;
    const std::string name =
        std::string{name_of(key.first)} + ", " + std::string{name_of(key.second)} + ": ";
    for (const auto& [percent, samples_min] :
         {std::pair{50U, median_samples_min}, std::pair{99U, tail_samples_min}}) {
      if (row.ours.detections.size() < samples_min) continue;
      const Duration excess =
          percentile(row.ours.detections, percent) - percentile(row.reference.detections, percent);
      if (excess <= std::chrono::seconds{1}) continue;
      found.push_back(name + "percentile " + std::to_string(percent) + " is " +
                      seconds_text(excess) + " worse than memberlist's");
    }
    if (row.schedules >= tail_samples_min && row.ours.false_deaths > row.reference.false_deaths) {
      found.push_back(name + "more false positives than memberlist's rules");
    }
  }
  return found;
}

}  // namespace gossipod::sim::schedules
