#include "app/run/agent_watch.h"

#include <gossipod/async.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace gossipod::app {
namespace {

constexpr Duration drain_poll_interval = std::chrono::seconds{1};

const MemberEntry* find_live(const Members& all, std::string_view name) {
  const MemberEntry* member = all.find(name);
  const bool gone = member == nullptr || member->state() == MemberState::dead ||
                    member->state() == MemberState::left;
  return gone ? nullptr : member;
}

DrainMessage first_drain_request(const Member& member, const ServiceList& list) {
  // A response to an earlier process at this address must not count.
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  DrainMessage request{.id = static_cast<std::uint64_t>(now.count()),
                       .list = {.role = list.role},
                       .sender = member.name,
                       .tags_digest = fixed_tags_digest(serf::tags_of(member.metadata))};
  for (const Service& service : list.services) {
    if (std::ranges::count(request.list.services, drain_entry(service)) == 0)
      request.list.services.push_back(drain_entry(service));
  }
  return request;
}

}  // namespace

AgentWatch::AgentWatch(Gossipod& node, DrainInbox& inbox, std::string agent,
                       const ServiceList& list, Callbacks callbacks)
    : node_{node},
      inbox_{inbox},
      agent_{std::move(agent)},
      callbacks_{std::move(callbacks)},
      request_{first_drain_request(node.local_member(), list)},
      answered_id_{request_.id},
      thread_{[this] { watch(); }} {
  inbox_.set_listener([this](const DrainMessage& message, bool) { on_message(message); });
}

AgentWatch::~AgentWatch() {
  inbox_.set_listener({});
  const std::scoped_lock lock{mutex_};
  stopping_ = true;
  wake_.notify_all();
}

void AgentWatch::watch() {
  // The first retries are quick, because the agent may be just about to learn of this member.
  constexpr Duration first_timeout = std::chrono::milliseconds{25};
  constexpr Duration overdue_timeout = std::chrono::milliseconds{200};
  const auto warn_at = std::chrono::steady_clock::now() + std::chrono::seconds{10};
  const auto has_agent = [this](const Members& all) { return find_live(all, agent_) != nullptr; };
  std::optional<Endpoint> address;
  std::optional<ServiceList> drained;
  bool warned = false;
  for (Duration timeout = first_timeout; node_.is_running();) {
    const auto all = node_.wait_until(has_agent, drain_poll_interval);
    if (all) address = all->find(agent_)->endpoint();
    const bool overdue = !all || timeout >= overdue_timeout;
    // An agent that restarts without seeds joins through a member that pings it.
    if (overdue && address)
      Async::ping_at(node_, agent_, *address, {}, [](const Result<Duration>&) {});
    const auto response = all ? ask(timeout, overdue) : std::nullopt;
    timeout = all && !response ? std::min(2 * timeout, drain_poll_interval) : first_timeout;
    if (response) {
      if (std::exchange(drained, response) != response) callbacks_.on_drains(*response);
      await_change();
    } else if (!drained && !warned && std::chrono::steady_clock::now() >= warn_at) {
      warned = true;
      callbacks_.on_silence(all.has_value());
    }
  }
}

std::optional<ServiceList> AgentWatch::ask(Duration timeout, bool also_by_stream) {
  std::unique_lock lock{mutex_};
  if (!response_) {  // otherwise a late one has arrived
    changed_ = false;
    ++request_.id;
    const std::string text = encode_drain_message(request_);
    const auto ignore = [](const Result<void>&) {};
    Async::send(node_, agent_, text, {}, ignore);
    if (also_by_stream) Async::send_reliable(node_, agent_, text, {}, ignore);
    wake_.wait_for(lock, timeout, [this] { return stopping_ || response_ || changed_; });
  }
  return std::exchange(response_, std::nullopt);
}

void AgentWatch::await_change() {
  std::unique_lock lock{mutex_};
  wake_.wait_for(lock, drain_poll_interval, [this] { return stopping_ || response_ || changed_; });
}

void AgentWatch::on_message(const DrainMessage& message) {
  if (message.sender != agent_) return;
  const std::scoped_lock lock{mutex_};
  if (message.kind == DrainMessage::Kind::changed) changed_ = true;
  if (message.kind == DrainMessage::Kind::response && message.id > answered_id_ &&
      message.id <= request_.id) {
    answered_id_ = message.id;
    response_ = message.list;
  }
  wake_.notify_all();
}

}  // namespace gossipod::app
