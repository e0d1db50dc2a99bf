// Replicated state in the public API, and its way from the state machine to the application.
#include <gossipod/async.h>
#include <gossipod/gossipod.h>

#include <memory>
#include <utility>

#include "cluster/gossipod_impl.h"

namespace gossipod::cluster {

void NodeCore::update_state(const PendingPointer<Stamp>& pending, const StateBatch& batch) {
  if (loop_ == nullptr) return pending->complete(stopped());
  state_writes_.emplace_back(pending, machine().update_state(loop_->loop().now(), batch));
  publish_states();
  touch();
}

void NodeCore::complete_state_writes() {
  for (auto& [pending, stamp] : std::exchange(state_writes_, {}))
    pending->complete(std::move(stamp));
}

void NodeCore::publish_states() {
  while (auto update = machine().poll_state_update()) {
    const std::string_view member = update->who->name();
    auto before = states_->exchange(member, update->map);
    WaitingEvent& event = state_events_.emplace_back();
    event.kind = Event::Kind::state_changed;
    event.incarnation = update->incarnation;
    event.state = update->member_state;
    event.more = std::make_unique<WaitingEvent::More>();
    event.more->change = std::make_unique<StateChanged>(
        StateChanged{std::string{member}, std::move(before), std::move(update->map)});
    event.who = std::move(update->who);
  }
}

bool NodeCore::queue_state_events() {
  if (state_events_.empty()) return false;
  for (WaitingEvent& event : std::exchange(state_events_, {})) {
    if (layer_) layer_->on_state_changed(*event.more->change);
    // As for membership events: a layer's user without a handler may never fetch these.
    if (!layer_ || handled_) events_->push_state(std::move(event));
  }
  return true;
}

}  // namespace gossipod::cluster

namespace gossipod::inline v0 {

Result<Stamp> Gossipod::update_state(const StateBatch& batch) {
  return impl_->call(Impl::answer_timeout, &cluster::NodeCore::update_state, batch);
}

Result<Stamp> Gossipod::set_state(std::string_view key, std::string_view value) {
  return update_state(StateBatch{}.set(key, value));
}

Result<Stamp> Gossipod::erase_state(std::string_view key) {
  return update_state(StateBatch{}.erase(key));
}

std::optional<State> Gossipod::state(std::string_view member) const {
  const cluster::PublishedStates* const all = impl_->forked() ? nullptr : impl_->core().states();
  return all != nullptr ? all->find(member) : std::nullopt;
}

States Gossipod::states() const {
  const cluster::PublishedStates* const all = impl_->forked() ? nullptr : impl_->core().states();
  return all != nullptr ? all->all() : States{};
}

Result<void> Gossipod::sync_state(Duration longest) {
  return impl_->call(longest, &cluster::NodeCore::sync_state);
}

void Async::update_state(const Gossipod& node, const StateBatch& batch,
                         const std::stop_token& cancel, Done<Stamp> done) {
  node.impl_->call(cancel, std::move(done), &cluster::NodeCore::update_state, batch);
}

void Async::sync_state(const Gossipod& node, const std::stop_token& cancel, Done<void> done) {
  node.impl_->call(cancel, std::move(done), &cluster::NodeCore::sync_state);
}

}  // namespace gossipod::inline v0
