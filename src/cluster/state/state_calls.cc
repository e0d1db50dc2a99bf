// Replicated state in the public API.
#include <gossipod/async.h>
#include <gossipod/gossipod.h>

#include <utility>

#include "cluster/gossipod_impl.h"

namespace gossipod::inline v0 {

Result<Stamp> Gossipod::update_state(const StateBatch& batch) {
  return impl_->call(Impl::answer_timeout, &cluster::Publisher::update_state, batch);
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
  return impl_->call(longest, &cluster::Commands::sync_state);
}

void Async::update_state(const Gossipod& node, const StateBatch& batch,
                         const std::stop_token& cancel, Done<Stamp> done) {
  node.impl_->call(cancel, std::move(done), &cluster::Publisher::update_state, batch);
}

void Async::sync_state(const Gossipod& node, const std::stop_token& cancel, Done<void> done) {
  node.impl_->call(cancel, std::move(done), &cluster::Commands::sync_state);
}

}  // namespace gossipod::inline v0
