#include "app/run/agent_watch.h"

#include <chrono>
#include <optional>
#include <utility>

#include "app/services/run_protocol.h"

namespace gossipod::app {

AgentWatch::AgentWatch(Gossipod& node, std::string agent,
                       std::function<void(const AgentDrains&)> on_drains,
                       std::function<void()> on_missing)
    : node_{node},
      agent_{std::move(agent)},
      on_drains_{std::move(on_drains)},
      on_missing_{std::move(on_missing)},
      thread_{[this] { watch(); }} {}

void AgentWatch::watch() {
  if (!node_.wait_until([](const Members& all) { return all.size() > 1; }, Duration::max())) return;
  std::optional<std::string> metadata;
  for (Duration timeout = std::chrono::seconds{10};; timeout = Duration::max()) {
    const auto has_changed = [this, metadata](const Members& all) {
      const MemberEntry* agent = all.find(agent_);
      return agent != nullptr && agent->metadata() != metadata;
    };
    if (const auto all = node_.wait_until(has_changed, timeout)) {
      serf::Tags tags = serf::tags_of(metadata.emplace(all->find(agent_)->metadata()));
      on_drains_(
          {services_of(tags).host == ServiceHealth::maintenance, tags[std::string{drains_tag}]});
    } else if (all.error().code == Errc::timed_out) {
      on_missing_();
    } else {
      return;
    }
  }
}

}  // namespace gossipod::app
