#include "app/run/agent_watch.h"

#include <gossipod/async.h>

#include <chrono>
#include <optional>
#include <utility>

#include "app/services/run_protocol.h"

namespace gossipod::app {
namespace {

const MemberEntry* find_live(const Members& all, std::string_view name) {
  const MemberEntry* member = all.find(name);
  const bool gone = member == nullptr || member->state() == MemberState::dead ||
                    member->state() == MemberState::left;
  return gone ? nullptr : member;
}

}  // namespace

AgentWatch::AgentWatch(Gossipod& node, std::string agent,
                       std::function<void(const AgentDrains&)> on_drains,
                       std::function<void()> on_missing)
    : node_{node},
      agent_{std::move(agent)},
      on_drains_{std::move(on_drains)},
      on_missing_{std::move(on_missing)},
      thread_{[this] { watch(); }} {}

void AgentWatch::watch() {
  std::optional<std::string> metadata;  // while the agent is a member
  std::optional<Endpoint> address;
  for (Duration timeout = std::chrono::seconds{10};;) {
    const auto has_changed = [&](const Members& all) {
      const MemberEntry* agent = find_live(all, agent_);
      return agent == nullptr ? metadata.has_value() : agent->metadata() != metadata;
    };
    const auto all = node_.wait_until(has_changed, timeout);
    if (!all && all.error().code != Errc::timed_out) return;
    timeout = Duration::max();
    if (const MemberEntry* agent = all ? find_live(*all, agent_) : nullptr) {
      address = agent->endpoint();
      serf::Tags tags = serf::tags_of(metadata.emplace(agent->metadata()));
      on_drains_(
          {services_of(tags).host == ServiceHealth::maintenance, tags[std::string{drains_tag}]});
    } else if (address) {
      // An agent that restarts without seeds joins through a member that pings it.
      Async::ping_at(node_, agent_, *address, {}, [](const Result<Duration>&) {});
      metadata.reset();
      timeout = std::chrono::seconds{1};
    } else {
      on_missing_();
    }
  }
}

}  // namespace gossipod::app
