#include <gossipod/async.h>

#include <memory>
#include <utility>

#include "cluster/gossipod_impl.h"

namespace gossipod::inline v0 {

using cluster::Commands;

void Async::join(const Gossipod& node, std::span<const std::string> seeds,
                 const JoinOptions& options, Done<JoinReport> done) {
  node.impl_->begin_join(seeds, options, std::move(done));
}

void Async::join_within(const Gossipod& node, std::span<const std::string> seeds,
                        const JoinOptions& options, Duration timeout, Done<JoinReport> done) {
  node.impl_->begin_join(seeds, options, std::move(done), timeout);
}

void Async::leave(const Gossipod& node, std::stop_token cancel, Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::leave, false);
}

void Async::send(const Gossipod& node, std::string_view member, std::string_view data,
                 std::stop_token cancel, Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::send, std::string{member}, std::string{data},
                   false);
}

void Async::send_reliable(const Gossipod& node, std::string_view member, std::string_view data,
                          std::stop_token cancel, Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::send, std::string{member}, std::string{data},
                   true);
}

void Async::broadcast(const Gossipod& node, std::string_view data, std::stop_token cancel,
                      Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::broadcast, std::string{data});
}

void Async::broadcast_within(const Gossipod& node, std::string_view data, Duration longest,
                             const std::stop_token& cancel, Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::broadcast_within, std::string{data},
                   longest);
}

void Async::set_metadata(const Gossipod& node, std::string_view metadata, std::stop_token cancel,
                         Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::set_metadata, std::string{metadata});
}

void Async::ping(const Gossipod& node, std::string_view member, std::stop_token cancel,
                 Done<Duration> done) {
  node.impl_->call(cancel, std::move(done), &Commands::ping, std::string{member});
}

void Async::ping_at(const Gossipod& node, std::string_view member, const Endpoint& at,
                    std::stop_token cancel, Done<Duration> done) {
  node.impl_->call(cancel, std::move(done), &Commands::ping_at, std::string{member}, at);
}

void Async::probe(const Gossipod& node, std::string_view member, const std::stop_token& cancel,
                  Done<Duration> done) {
  node.impl_->call(cancel, std::move(done), &Commands::probe, std::string{member});
}

void Async::next_event(const Gossipod& node, std::stop_token cancel, Done<Event> done) {
  node.impl_->call(cancel, std::move(done), &cluster::Publisher::next_event);
}

void Async::wait_until(const Gossipod& node, std::function<bool(const Members&)> holds,
                       std::stop_token cancel, Done<Members> done) {
  node.impl_->call(cancel, std::move(done), &cluster::Publisher::wait_until, std::move(holds));
}

void Async::fail(const Gossipod& node, std::string_view by, const std::stop_token& cancel,
                 Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::fail, std::string{by});
}

void Async::remove(const Gossipod& node, std::string_view member, const std::stop_token& cancel,
                   Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::remove, std::string{member});
}

void Async::send_to(const Gossipod& node, const Endpoint& to, std::string_view data,
                    const std::stop_token& cancel, Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::send_to, to, std::string{data});
}

void Async::add_key(const Gossipod& node, Bytes key, const std::stop_token& cancel,
                    Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::add_key,
                   std::make_shared<const Secret>(key));
}

void Async::use_key(const Gossipod& node, Bytes key, const std::stop_token& cancel,
                    Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::change_keys, &session::Keys::use,
                   std::make_shared<const Secret>(key));
}

void Async::remove_key(const Gossipod& node, Bytes key, const std::stop_token& cancel,
                       Done<void> done) {
  node.impl_->call(cancel, std::move(done), &Commands::change_keys, &session::Keys::remove,
                   std::make_shared<const Secret>(key));
}

void Async::keys(const Gossipod& node, const std::stop_token& cancel, Done<Keys> done) {
  node.impl_->call(cancel, std::move(done), &Commands::list_keys);
}

}  // namespace gossipod::inline v0
