#include "app/node/seed_watch.h"

#include <chrono>
#include <utility>

#include "app/seeds/seed_lists.h"

namespace gossipod::app {
namespace {

constexpr Duration seed_poll_interval = std::chrono::seconds{5};
constexpr Duration seed_join_timeout = std::chrono::seconds{10};

}  // namespace

SeedWatch::SeedWatch(Gossipod& node, const Presenter& presenter, Output& output,
                     std::vector<std::string> seeds, Join join)
    : node_{node},
      presenter_{presenter},
      output_{output},
      seeds_{std::move(seeds)},
      join_{std::move(join)},
      thread_{[this] { watch(); }} {}

SeedWatch::~SeedWatch() {
  stop_.set_value();
  thread_.join();
}

bool SeedWatch::stopped(Duration timeout) const {
  return stopped_.wait_for(timeout) == std::future_status::ready;
}

void SeedWatch::watch() {
  const auto report_error = [&](const std::string& why) {
    output_.write(presenter_.failed("join", why));
  };
  SeedLists lists{seeds_, report_error, [this] { return stopped() || !node_.is_running(); }};
  bool joined = false;
  for (bool first = true; !stopped(first ? Duration{} : seed_poll_interval); first = false) {
    const bool changed = lists.read(SeedLists::Time::clock::now(), node_.members().size());
    const std::vector<std::string> seeds = lists.seeds();
    if (!joined && !seeds.empty()) {
      output_.write(presenter_.joined(join_ ? join_(seeds, seed_join_timeout)
                                            : node_.join(seeds, seed_join_timeout)));
      joined = true;
    } else if (joined && changed) {
      const auto set = node_.set_seeds(seeds);
      if (!set && set.error().code == Errc::invalid_address) report_error(to_string(set.error()));
    }
    if (first) first_try_.set_value();
  }
}

}  // namespace gossipod::app
