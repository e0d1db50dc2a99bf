#include "app/agent/joiner.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "app/net/on_io.h"
#include "app/seeds/seed_lists.h"
#include "base/text.h"

namespace gossipod::app::agent {

void Joiner::join(const std::vector<std::string>& seeds, serf::Replay replay,
                  SerfAsync::Done<JoinReport> done) {
  std::vector<std::string> split = split_seed_lists(seeds);
  const auto list = std::ranges::find_if(split, &SeedLists::is_list);
  if (list == split.end()) return contact(std::move(split), replay, done);
  const Error refusal{Errc::invalid_address, *list,
                      "file: and exec: seeds are allowed only in start_join and retry_join"};
  asio::post(io_, [this, done = std::move(done), refusal] { log_and_call(done, refusal); });
}

void Joiner::join(const std::vector<std::string>& seeds, SerfAsync::Done<JoinReport> done) {
  std::vector<std::string> split = split_seed_lists(seeds);
  if (std::ranges::none_of(split, &SeedLists::is_list)) {
    return contact(std::move(split), configured_replay(), done);
  }
  const auto on_read = [this, done = std::move(done)](const Result<SeedReader::Outcome>& read) {
    if (stopped_) return;
    if (read->seeds.empty()) {
      const std::string why = read->errors.empty() ? "the seed lists: they contain no seeds"
                                                   : fmt::to_string(fmt::join(read->errors, "; "));
      return log_and_call(done, Error{Errc::no_seed_answered, {}, why});
    }
    for (const std::string& error : read->errors) log_.warn("agent: error reading seeds: " + error);
    contact(read->seeds, configured_replay(), done);
  };
  reader_.emplace(std::move(split), on_io<SeedReader::Outcome>(io_, on_read));
}

void Joiner::contact(std::vector<std::string> seeds, serf::Replay replay,
                     const SerfAsync::Done<JoinReport>& done) {
  log_.info(fmt::format("agent: joining: [{}] replay: {}", fmt::join(seeds, " "),
                        replay == serf::Replay::yes));
  for (std::string& seed : seeds) {
    if (!seed.ends_with("+self")) seed += "+self";
  }
  const auto on_joined = [this, done](const auto& report) { log_and_call(done, report); };
  SerfAsync::join(node_, seeds, {}, replay, on_io<JoinReport>(io_, on_joined));
}

void Joiner::log_and_call(const SerfAsync::Done<JoinReport>& done,
                          const Result<JoinReport>& report) {
  if (report) {
    log_.info(fmt::format("agent: joined: {} nodes", report->contacted()));
  } else {
    log_.warn("agent: error joining: " + to_string(report.error()));
  }
  done(report);
}

serf::Replay Joiner::configured_replay() const {
  return settings_.replay_on_join ? serf::Replay::yes : serf::Replay::no;
}

void Joiner::stop_retrying() {
  stopped_ = true;
  if (reader_) reader_->cancel();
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
