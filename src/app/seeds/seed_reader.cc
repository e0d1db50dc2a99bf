#include "app/seeds/seed_reader.h"

#include <chrono>
#include <thread>
#include <utility>

#include "app/seeds/seed_lists.h"

namespace gossipod::app {

SeedReader::SeedReader(std::vector<std::string> seeds, std::shared_ptr<Shell> shell,
                       std::function<void(Outcome)> done) {
  shared_->done = std::move(done);
  std::packaged_task<void()> task{
      [shared = shared_, seeds = std::move(seeds), shell = std::move(shell)] {
        const auto cancelled = [&] {
          const std::lock_guard lock{shared->mutex};
          return !shared->done;
        };
        Outcome outcome;
        SeedLists lists{seeds, [&](const std::string& why) { outcome.errors.push_back(why); },
                        cancelled, shell};
        lists.read(SeedLists::Time::clock::now(), 1);
        outcome.seeds = lists.seeds();
        const std::lock_guard lock{shared->mutex};
        if (shared->done) shared->done(std::move(outcome));
      }};
  finished_ = task.get_future();
  std::thread{std::move(task)}.detach();
}

SeedReader::~SeedReader() {
  cancel();
  finished_.wait_for(std::chrono::milliseconds{500});
}

void SeedReader::cancel() {
  const std::lock_guard lock{shared_->mutex};
  shared_->done = nullptr;
}

}  // namespace gossipod::app
