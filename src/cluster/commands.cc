#include "cluster/commands.h"

#include <type_traits>
#include <utility>

namespace gossipod::cluster {
namespace {

// Completes a command with the result of its operation.
template <class T>
Engine::Operation outcome_to(const PendingPointer<T>& pending) {
  return [pending](const swim::Event& event) {
    if (event.kind == swim::Event::Kind::delayed) return;
    if (event.error) return pending->complete(with_peer_in_detail(*event.error));
    if constexpr (std::is_void_v<T>) {
      pending->complete({});
    } else {
      pending->complete(event.round_trip);
    }
  };
}

}  // namespace

void Commands::join(const std::shared_ptr<Join>& request, bool replay,
                    std::optional<Duration> timeout) {
  if (timeout) {
    timers_.call_in(bounded(*timeout), [this, weak = std::weak_ptr{request}] {
      if (const auto held = weak.lock()) held->give_up(Errc::timed_out);
      addresses_.sweep();
    });
  }
  if (Layer* const layer = open_layer()) {
    const auto begun = layer->begin_join(replay, [weak = std::weak_ptr{request}] {
      const auto held = weak.lock();  // a seed may answer after a timeout
      return held != nullptr && (!held->over() || held->given_up());
    });
    if (!begun) return request->complete(begun.error());
  }
  request->start(engine_, timers_, addresses_);
}

Result<void> Commands::check_message(std::string_view data) const {
  return open_layer() != nullptr ? layer_->check_message(data) : Result<void>{};
}

void Commands::leave(const PendingPointer<void>& pending, bool for_restart) {
  addresses_.clear_seeds();
  leaves_.push_back(pending);
  if (Layer* const layer = open_layer()) return layer->leave(pending, for_restart);
  engine_.operate(outcome_to(pending), &swim::Node::leave);
}

void Commands::fail(const PendingPointer<void>& pending, const std::string& by) {
  leaves_.push_back(pending);
  engine_.operate(outcome_to(pending), &swim::Node::fail, by);
}

// A call that still waits for capacity would succeed and then be lost, as the process may stop now.
// A leave can end in the node or in a layer, so this checks its result.
void Commands::fail_sends_after_leave() {
  bool ended = false;
  std::erase_if(leaves_, [&](const auto& pending) {
    const bool over = pending->over();
    ended = ended || (over && !pending->given_up());
    return over;
  });
  if (ended) fail_waiting_sends(Error{Errc::left, {}, "the node left while this call was waiting"});
}

// Sends that wait for capacity keep their order.
void Commands::grant_credit() {
  const bool waits = !leaves_.empty() || (waiting_sends_ && !waiting_sends_->empty());
  intake_.grant(/*multicast=*/!waits && custom_queue_ == nullptr);
}

void Commands::after_iteration() {
  fail_sends_after_leave();
  // The caller's timeout can end a leave at any time, and its error must give the reason.
  if (leaves_.empty() || !engine_.is_open()) return;
  const std::string_view obstacle = engine_.machine().leave_obstacle();
  for (const auto& pending : leaves_) {
    pending->explain(obstacle.empty() ? "the leave is still being gossiped" : obstacle);
  }
}

void Commands::set_metadata(const PendingPointer<void>& pending, const std::string& metadata) {
  if (const Layer* const layer = open_layer()) {
    if (auto checked = layer->check_metadata(metadata); !checked) return pending->complete(checked);
  }
  engine_.operate(outcome_to(pending), &swim::Node::set_metadata, metadata);
}

void Commands::send(const PendingPointer<void>& pending, const std::string& member,
                    const std::string& data, bool reliable) {
  if (!engine_.is_open()) return pending->complete(node_stopped());
  if (auto checked = check_message(data); !checked) return pending->complete(checked);
  const swim::Node& known = engine_.machine();
  const auto index = known.find(member);
  const swim::MemberView found = index ? known.member(*index) : swim::MemberView{};
  const bool lives = found.state == MemberState::alive || found.state == MemberState::suspect;
  if (found.identity == nullptr || !lives) {
    return pending->complete(Error{Errc::unknown_member, member, "no live member has that name"});
  }
  if (!reliable) intake_.on_send(member);
  engine_.operate(outcome_to(pending), reliable ? &swim::Node::send_reliable : &swim::Node::send,
                  Peer{found.identity->endpoint(), found.identity->name()}, as_bytes(data));
}

void Commands::send_to(const PendingPointer<void>& pending, const Endpoint& to,
                       const std::string& data) {
  if (auto checked = check_message(data); !checked) return pending->complete(checked);
  if (!is_destination(to)) {
    return pending->complete(
        Error{Errc::invalid_address, to_string(to), "is not a valid destination"});
  }
  intake_.on_send();
  engine_.operate(outcome_to(pending), &swim::Node::send, Peer{to, {}}, as_bytes(data));
}

void Commands::broadcast(const PendingPointer<void>& pending, const std::string& data) {
  if (auto checked = check_message(data); !checked) return pending->complete(checked);
  if (pending->given_up()) return;
  intake_.on_send();
  if (!custom_queue_)
    return engine_.operate(outcome_to(pending), &swim::Node::broadcast, as_bytes(data));
  if (!engine_.is_open()) return pending->complete(node_stopped());
  pending->complete(add_to_custom_queue(data));
}

Result<void> Commands::add_to_custom_queue(const std::string& data) {
  auto added = custom_queue_->add(data);
  if (added) engine_.counters().add(Counter::user_messages_sent);
  return added;
}

void Commands::broadcast_within(const PendingPointer<void>& pending, const std::string& data,
                                Duration longest) {
  if (auto checked = check_message(data); !checked) return pending->complete(checked);
  send_within(pending, longest, [this, data] {
    return custom_queue_ ? add_to_custom_queue(data)
                         : engine_.machine().try_broadcast(engine_.now(), as_bytes(data));
  });
}

void Commands::send_within(const PendingPointer<void>& pending, Duration longest,
                           CapacityQueue::Attempt attempt) {
  if (!engine_.is_open()) return pending->complete(node_stopped());
  intake_.on_send();
  const bool retrying = waiting_sends_ != nullptr;
  if (!retrying) waiting_sends_ = std::make_unique<CapacityQueue>();
  waiting_sends_->add(pending, engine_.now() + bounded(longest),
                      [this, attempt = std::move(attempt)] {
                        Result<void> outcome = attempt();
                        if (outcome) grant_credit();  // before the caller can send again
                        return outcome;
                      });
  if (!retrying) retry_sends_later();
}

void Commands::retry_sends_later() {
  if (!engine_.is_open()) return;
  engine_.touch();
  if (waiting_sends_->empty()) return waiting_sends_.reset();
  timers_.call_in(std::chrono::milliseconds{2}, [this] {
    fail_sends_after_leave();
    if (!engine_.is_open()) return;
    waiting_sends_->retry(engine_.now());
    retry_sends_later();
  });
}

void Commands::sync_state(const PendingPointer<void>& pending) {
  engine_.operate(outcome_to(pending), &swim::Node::sync_state);
}

void Commands::remove(const PendingPointer<void>& pending, const std::string& member) {
  if (Layer* const layer = open_layer()) return layer->remove(pending, member);
  engine_.operate(outcome_to(pending), &swim::Node::remove, member);
}

void Commands::ping(const PendingPointer<Duration>& pending, const std::string& member) {
  engine_.operate(outcome_to(pending), &swim::Node::ping, member);
}

void Commands::probe(const PendingPointer<Duration>& pending, const std::string& member) {
  engine_.operate(outcome_to(pending), &swim::Node::probe, member);
}

void Commands::ping_at(const PendingPointer<Duration>& pending, const std::string& member,
                       const Endpoint& at) {
  engine_.operate(outcome_to(pending), &swim::Node::ping_at, Peer{at, member});
}

void Commands::add_key(const PendingPointer<void>& pending,
                       const std::shared_ptr<const Secret>& key) {
  if (engine_.is_open() && engine_.machine().live_members() > 1 &&
      engine_.session().keys().first_cuts_off()) {
    return pending->complete(
        Error{Errc::invalid_config, "key",
              "the cluster is not encrypted, so a single member with a key would be "
              "cut off: see \"Encrypting a running cluster\" in docs/operating.md"});
  }
  change_keys(pending, &session::Keys::add, key);
}

void Commands::change_keys(const PendingPointer<void>& pending, KeyChange change,
                           const std::shared_ptr<const Secret>& key) {
  if (!engine_.is_open()) return pending->complete(node_stopped());
  auto changed = (engine_.session().keys().*change)(key->bytes());
  if (changed && layer_) return layer_->store_keys(pending);
  pending->complete(std::move(changed));
}

void Commands::list_keys(const PendingPointer<std::vector<Key>>& pending) {
  if (!engine_.is_open()) return pending->complete(node_stopped());
  pending->complete(engine_.session().keys().list());
}

}  // namespace gossipod::cluster
