#include "app/node/node_start.h"

#include <sys/resource.h>

#include <utility>

#include "app/net/local_socket.h"
#include "app/net/start_retry.h"
#include "base/secret.h"

namespace gossipod::app {

Result<Gossipod> start_node(Config& config, const Parts& parts) {
  auto node = start_with_retry([&] { return Gossipod::start(config, parts); });
  for (auto& key : config.keys) wipe(key);
  return node;
}

bool is_misconfigured(const Result<JoinReport>& report) {
  return !report && report.error().code == Errc::invalid_config;
}

SeedFeed::Listener join_from_feed(Gossipod& node, const Presenter& presenter, Output& output,
                                  std::function<void()> on_misconfigured) {
  const auto on_error = [&](const std::string& why) {
    output.write(presenter.failed("join", why));
  };
  const auto on_read = [&, on_error, on_misconfigured = std::move(on_misconfigured),
                        joined = false](const auto& seeds, bool changed) mutable {
    if (!joined && !seeds.empty()) {
      const auto report = node.join(seeds, std::chrono::seconds{10});
      output.write(presenter.joined(report));
      if (is_misconfigured(report)) on_misconfigured();
      joined = true;
    } else if (joined && changed) {
      const auto set = node.set_seeds(seeds);
      if (set) return;
      const Errc code = set.error().code;
      if (code == Errc::invalid_address || code == Errc::invalid_config)
        on_error(to_string(set.error()));
    }
  };
  return {on_error, on_read};
}

std::jthread report_readiness(Gossipod& node, std::size_t members, const Presenter& presenter,
                              Output& output) {
  return std::jthread{[&, members](const std::stop_token& destroyed) {
    const std::stop_callback end_wait{destroyed, [&] { node.stop(); }};
    const auto enough = [members](const Members& all) { return all.size() >= members; };
    constexpr auto timeout = std::chrono::hours{24};
    auto all = node.wait_until(enough, timeout);
    while (!all && all.error().code == Errc::timed_out) all = node.wait_until(enough, timeout);
    if (!all) return;  // the node was stopped
    if (members > 0) output.write(presenter.gathered(all->size()));
    notify_service_manager("READY=1");
  }};
}

void raise_descriptor_limit() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);  // on failure the old limit stays
}

}  // namespace gossipod::app
