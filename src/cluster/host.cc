#include <gossipod/gossipod.h>
#include <gossipod/limits.h>

#include <atomic>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cluster/gossipod_impl.h"
#include "cluster/node_config.h"

namespace gossipod::inline v0 {

class Host::Impl {
 public:
  explicit Impl(std::vector<std::shared_ptr<cluster::SharedLoop>> loops)
      : loops_{std::move(loops)} {}
  ~Impl() {
    for (const auto& loop : loops_) loop->stop();  // nodes may keep them a little longer
  }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;
  // For the next node: in turn, so that nodes that are started together are spread evenly.
  [[nodiscard]] const std::shared_ptr<cluster::SharedLoop>& next_loop() {
    return loops_[next_.fetch_add(1, std::memory_order_relaxed) % loops_.size()];
  }

 private:
  const std::vector<std::shared_ptr<cluster::SharedLoop>> loops_;
  std::atomic<std::size_t> next_{0};
};

Result<Host> Host::start(Body body) { return start(HostOptions{.body = body}); }

Result<Host> Host::start(const HostOptions& options) {
  if (options.threads == 0 || options.threads > limits::host_threads_max) {
    return Error{Errc::invalid_config, "threads",
                 std::to_string(options.threads) + "; must be 1 to " +
                     std::to_string(limits::host_threads_max)};
  }
  std::vector<std::shared_ptr<cluster::SharedLoop>> loops;
  while (loops.size() < options.threads) {
    auto loop = cluster::SharedLoop::start(options.body);
    if (!loop) return loop.error();
    loops.push_back(*std::move(loop));
  }
  return Host{std::make_unique<Impl>(std::move(loops))};
}

Host::Host(std::unique_ptr<Impl> impl) : impl_{std::move(impl)} {}
Host::Host(Host&&) noexcept = default;
Host& Host::operator=(Host&&) noexcept = default;
Host::~Host() = default;

Result<Gossipod> Host::start(const Config& config, Parts parts) {
  if (auto checked = cluster::check_config(config); !checked) return checked.error();
  if (parts.loop != nullptr) {
    return Error{Errc::invalid_config, "loop", "must not be set: the node uses the host's loop"};
  }
  return Gossipod::Impl::start(config, parts, impl_->next_loop(), false);
}

}  // namespace gossipod::inline v0
