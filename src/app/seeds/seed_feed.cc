#include "app/seeds/seed_feed.h"

#include <chrono>
#include <mutex>
#include <thread>
#include <utility>

namespace gossipod::app {

struct SeedFeed::Shared {
  [[nodiscard]] bool stopped(Duration timeout = {}) const {
    return stop_requested.wait_for(timeout) == std::future_status::ready;
  }

  void run(const std::vector<std::string>& seeds, std::shared_ptr<Shell> shell) {
    constexpr Duration poll_interval = std::chrono::seconds{5};
    const auto on_error = [this](const std::string& why) {
      const std::scoped_lock lock{mutex};
      if (listener.on_error) listener.on_error(why);
    };
    SeedLists lists{seeds, on_error, [this] { return stopped() || (node && !node->is_running()); },
                    std::move(shell)};
    for (bool first = true; !stopped(first ? Duration{} : poll_interval); first = false) {
      const bool changed =
          lists.read(SeedLists::Time::clock::now(), node ? node->members().size() : 1);
      const std::scoped_lock lock{mutex};
      if (listener.on_read) listener.on_read(lists.seeds(), changed);
      if (first) first_read.set_value();
      if (node == nullptr) return;
    }
  }

  const Gossipod* node = nullptr;
  std::mutex mutex;
  Listener listener;  // empty once the feed is destroyed
  std::promise<void> stop, first_read, finished;
  const std::future<void> stop_requested = stop.get_future();
};

SeedFeed::SeedFeed(std::vector<std::string> seeds, Listener listener, const Gossipod* node,
                   std::shared_ptr<Shell> shell)
    : shared_{std::make_shared<Shared>()}, first_read_{shared_->first_read.get_future()} {
  shared_->node = node;
  shared_->listener = std::move(listener);
  finished_ = shared_->finished.get_future();
  std::thread{[shared = shared_, seeds = std::move(seeds), shell = std::move(shell)]() mutable {
    shared->run(seeds, std::move(shell));
    shared->finished.set_value();
  }}.detach();
}

SeedFeed::~SeedFeed() {
  stop();
  if (shared_->node != nullptr) finished_.wait();
  finished_.wait_for(std::chrono::milliseconds{500});
  const std::scoped_lock lock{shared_->mutex};
  shared_->listener = {};
}

void SeedFeed::stop() {
  if (!shared_->stopped()) shared_->stop.set_value();
}

}  // namespace gossipod::app
