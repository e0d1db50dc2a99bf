#include "app/agent/joiner.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "app/net/on_io.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

// The library has no code for it. Its text is "seed: why; seed: why".
bool is_ourselves(const std::string& seed, const Error& error) {
  const std::string words = fmt::format("; {}: leads to nobody but ourselves", seed);
  return error.code == Errc::no_seed_answered &&
         ("; " + to_string(error)).find(words) != std::string::npos;
}

Result<JoinReport> counting_ourselves(const std::vector<std::string>& seeds,
                                      const Result<JoinReport>& result) {
  JoinReport report = result.value_or(JoinReport{});
  if (!result) {
    for (const std::string& seed : seeds) report.seeds.push_back({seed, result.error()});
  }
  for (JoinReport::Seed& seed : report.seeds) {
    if (seed.error && is_ourselves(seed.address, *seed.error)) seed.error.reset();
  }
  if (report.contacted() == 0) return result;
  return report;
}

}  // namespace

void Joiner::join(const std::vector<std::string>& seeds, serf::Replay replay,
                  SerfAsync::Done<JoinReport> done) {
  log_.info(fmt::format("agent: joining: [{}] replay: {}", fmt::join(seeds, " "),
                        replay == serf::Replay::yes));
  const auto tell = [this, seeds, done = std::move(done)](const Result<JoinReport>& result) {
    const auto report = counting_ourselves(seeds, result);
    if (report) {
      log_.info(fmt::format("agent: joined: {} nodes", report->contacted()));
    } else {
      log_.warn("agent: error joining: " + to_string(report.error()));
    }
    done(report);
  };
  SerfAsync::join(node_, seeds, {}, replay, on_io<JoinReport>(io_, tell));
}

void Joiner::join(const std::vector<std::string>& seeds, SerfAsync::Done<JoinReport> done) {
  join(seeds, settings_.replay_on_join ? serf::Replay::yes : serf::Replay::no, std::move(done));
}

void Joiner::retry(const std::function<void(bool)>& done) {
  if (stopped_) return;
  log_.info(fmt::format("agent: Joining cluster...(replay: {})", settings_.replay_on_join));
  join(settings_.retry_join, [this, done](const Result<JoinReport>& report) {
    if (stopped_) return;
    if (report) {
      log_.info(
          fmt::format("agent: Join completed. Synced with {} initial agents", report->contacted()));
      return done(true);
    }
    if (++attempts_ == settings_.retry_max_attempts) {
      log_.error("agent: maximum retry join attempts made, exiting");
      return done(false);
    }
    log_.warn(fmt::format("agent: Join failed: {}, retrying in {}", to_string(report.error()),
                          to_text(settings_.retry_interval)));
    call_after(timer_, settings_.retry_interval, [this, done] { retry(done); });
  });
}

}  // namespace gossipod::app::agent
