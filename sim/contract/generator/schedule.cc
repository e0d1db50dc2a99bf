#include "schedule.h"

#include <algorithm>

#include "contract/checker/checks.h"

namespace gossipod::sim::contract {

// Calls that still wait end now, and must find their applications.
Cluster::~Cluster() {
  for (Application& application : applications_) application.end(Ending::kill);
}

Application& Cluster::start(const Setup& setup) {
  if (Application* previous = on(setup.host)) previous->end(Ending::kill);
  const std::string id = setup.name + "." + std::to_string(++starts_[setup.name]);
  return *(newest_[setup.host] = &applications_.emplace_back(stage, setup, id));
}

Application* Cluster::on(std::size_t host) const {
  const auto found = newest_.find(host);
  return found == newest_.end() ? nullptr : found->second;
}

void Cluster::run_until(Duration time) {
  while (stage.now() < time) stage.step(time - stage.now());
  stage.history.header.end = seconds_of(stage.now());
}

std::string describe(const Schedule& schedule) {
  std::string text = "seed " + std::to_string(schedule.seed) + ": " + schedule.summary + "\n";
  for (const Step& step : schedule.steps) {
    if (!step.text.empty()) text += "  " + text_of(seconds_of(step.at)) + ": " + step.text + "\n";
  }
  return text;
}

Run run(const Schedule& schedule, Stage::Log log) {
  Cluster cluster{schedule.seed, std::move(log)};
  for (const Step& step : schedule.steps) cluster.stage.after(step.at, [&] { step.run(cluster); });
  cluster.run_until(schedule.steps.back().at + schedule.quiet);
  Report report = check(cluster.stage.history);
  // Permanent faults can create new obligations for ever.
  for (int round = 0; round < 3 && report.total().pending > 0; ++round) {
    cluster.run_until(std::chrono::ceil<std::chrono::seconds>(
        std::chrono::duration<Seconds>{report.last_deadline() + 0.001}));
    report = check(cluster.stage.history);
  }
  return {cluster.stage.history, std::move(report)};
}

}  // namespace gossipod::sim::contract
