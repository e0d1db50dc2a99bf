// Aside: does what may take long, and keeps its caller for a moment only: what is soon done is done
// before the next command, what is not goes on beside it.
//
// Threads: any may call; each work has a thread of its own. Bounded: the moment keeps more than a
// few from running at once, if each of them has an end.
#pragma once

#include <functional>
#include <future>
#include <mutex>
#include <vector>

namespace gossipod::app {

class Aside {
 public:
  void run(std::function<void()> work);

 private:
  std::mutex mutex_;
  std::vector<std::future<void>> running_;  // their destructors wait
};

}  // namespace gossipod::app
