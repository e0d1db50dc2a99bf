#include "cluster/publisher.h"

namespace gossipod::cluster {

void Publisher::open(const Config& config) {
  if (config.state) states_ = std::make_unique<PublishedStates>();
  events_ = std::make_shared<EventQueue>(config.event_queue_bytes);
  members_ = MembersBuilder{engine_.shared().pool()};
}

void Publisher::drop_snapshots() {
  members_ = MembersBuilder{nullptr};
  if (states_) states_->clear();
}

void Publisher::close() {
  events_->close(handled_);
  for (const Watch& watch : std::exchange(watches_, {})) watch.pending->complete(node_stopped());
}

bool Publisher::publish(TimePoint now) {
  engine_.shared().pool()->collect();
  events_->reclaim();
  // Snapshots come before events, so that a handler can read what its event reports.
  if (states_) publish_states();
  if (members_.update(engine_.machine())) {
    published_.set_members(members_.current());
    std::erase_if(watches_,
                  [&](const Watch& watch) { return watch.try_complete(members_.current()); });
  }
  if (layer_) layer_->publish();
  // Before the events too, so that isolated() is current when an isolation event is delivered.
  Stats& gauges = engine_.shared().gauges();
  engine_.machine().fill(gauges);
  gauges.streams_open = engine_.session().streams();
  gauges.primary_key_seals = engine_.session().keys().primary_seals();
  engine_.update_transport(now, gauges);
  published_.set_gauges(gauges);
  if (const auto total = key_usage_.poll_warning(now, gauges, published_.counters())) {
    engine_.log(now, Fact::Level::warning, Fact::Id::key_rotation_due,
                {{"encryptions", *total},
                 {"limit", KeyUsage::limit},
                 {"remedy", "rotate the encryption key"}});
  }
  bool arrived = false;
  std::vector<swim::Event> ended;
  while (auto event = engine_.session().poll_event()) {
    if (event->kind == swim::Event::Kind::done || event->kind == swim::Event::Kind::pong) {
      ended.push_back(*std::move(event));
      continue;
    }
    if (event->kind == swim::Event::Kind::delayed) {
      engine_.on_operation_event(*event);
      continue;
    }
    if (event->kind == swim::Event::Kind::join) notice_serf(now, *event->who);
    published_.counters().add(Counter::user_messages_dropped,
                              events_->push_all(to_waiting(std::move(*event))));
    arrived = true;
  }
  if (arrived && events_->is_reader_behind(now)) engine_.machine().slow_down_senders(now);
  arrived = queue_state_events() || arrived;
  // Calls complete last, so that a caller finds the events of what its call has done.
  complete_state_writes();
  for (const swim::Event& event : ended) engine_.on_operation_event(event);
  return arrived;
}

// By the versions of its layer, and the byte with which tags begin.
void Publisher::notice_serf(TimePoint now, const swim::Identity& member) {
  const bool is_serf = member.versions().delegate_min == 2 && member.versions().delegate_max >= 4 &&
                       as_text(member.metadata()).starts_with('\xff');
  if (!is_serf || layer_ || engine_.is_own(member.endpoint()) || std::exchange(met_serf_, true))
    return;
  engine_.log(
      now, Fact::Level::warning, Fact::Id::serf_missing,
      {{"member", member.name()},
       {"remedy",
        "tags, events, queries, key changes and leaves require a Serf member: gossipod agent, "
        "gossipod run --fleet, gossipod/serf.h, gossipod_serf_start in C, or Serf in Python"}});
}

void Publisher::next_event(const PendingPointer<Event>& pending) {
  if (!engine_.is_open()) return pending->complete(node_stopped());
  if (handled_)
    return pending->complete(Error{Errc::unsupported, {}, "events are delivered to a handler"});
  events_->async_pop(pending);
}

void Publisher::wait_until(const PendingPointer<Members>& pending,
                           const std::function<bool(const Members&)>& holds) {
  if (!engine_.is_open()) return pending->complete(node_stopped());
  Watch watch{pending, holds};
  if (!watch.try_complete(members_.current())) watches_.push_back(std::move(watch));
}

bool Publisher::Watch::try_complete(const Members& members) const {
  if (pending->over()) return true;
  if (!holds(members)) return false;
  pending->complete(members);
  return true;
}

// --- Replicated state

void Publisher::update_state(const PendingPointer<Stamp>& pending, const StateBatch& batch) {
  if (!engine_.is_open()) return pending->complete(node_stopped());
  state_writes_.emplace_back(pending, engine_.machine().update_state(engine_.now(), batch));
  publish_states();
  engine_.touch();
}

void Publisher::complete_state_writes() {
  for (auto& [pending, stamp] : std::exchange(state_writes_, {}))
    pending->complete(std::move(stamp));
}

void Publisher::publish_states() {
  while (auto update = engine_.machine().poll_state_update()) {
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

bool Publisher::queue_state_events() {
  if (state_events_.empty()) return false;
  for (WaitingEvent& event : std::exchange(state_events_, {})) {
    if (layer_) layer_->on_state_changed(*event.more->change);
    // As for membership events: a layer's user without a handler may never fetch these.
    if (!layer_ || handled_) events_->push_state(std::move(event));
  }
  return true;
}

}  // namespace gossipod::cluster
