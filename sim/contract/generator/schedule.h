// Schedule: what happens in one run, as timed steps on a Cluster.
#pragma once

#include <array>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "application.h"
#include "contract/checker/report.h"

namespace gossipod::sim::contract {

class Cluster {
 public:
  Cluster(std::uint64_t seed, Stage::Log log) : stage{seed, std::move(log)} {}
  ~Cluster();
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;

  // Kills the process that runs on that host, if any.
  Application& start(const Setup& setup);
  // The newest process on the host, which may have stopped; null if there was none.
  [[nodiscard]] Application* on(std::size_t host) const;
  void run_until(Duration time);

  Stage stage;

 private:
  std::deque<Application> applications_;
  std::map<std::size_t, Application*> newest_;
  std::map<std::string, int> starts_;
};

struct Step {
  Duration at{};
  std::string text;
  std::function<void(Cluster&)> run;
};

struct Schedule {
  std::uint64_t seed = 0;
  std::string summary;
  std::vector<Step> steps;
  Duration quiet{};  // the least time for which the run continues after the last step
};

// How the packets of a schedule travel.
enum class Variant : std::uint8_t {
  udp,
  no_fallback,  // UDP among members that accept no packet connections
  fallback,     // UDP is configured, but blocked
  tcp,
  migration,  // from UDP to TCP and back
};
inline constexpr auto variant_names =
    std::to_array<Text>({"udp", "no_fallback", "fallback", "tcp", "migration"});

[[nodiscard]] Schedule generate(std::uint64_t seed, Variant variant = Variant::udp);
[[nodiscard]] std::string describe(const Schedule& schedule);

struct Run {
  History history;
  Report report;
};
// Continues until no obligation is pending. `log` gets the log records of all nodes.
[[nodiscard]] Run run(const Schedule& schedule, Stage::Log log = {});

}  // namespace gossipod::sim::contract
