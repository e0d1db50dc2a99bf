#include "cluster/events/waiting_event.h"

#include <gossipod/assert.h>

#include <utility>

namespace gossipod::cluster {
namespace {

Event::Kind to_public(swim::Event::Kind kind) {
  using Inner = swim::Event::Kind;
  switch (kind) {
    case Inner::join:
      return Event::Kind::join;
    case Inner::leave:
      return Event::Kind::leave;
    case Inner::dead:
      return Event::Kind::dead;
    case Inner::suspect:
      return Event::Kind::suspect;
    case Inner::alive:
      return Event::Kind::alive;
    case Inner::update:
      return Event::Kind::update;
    case Inner::refuted:
      return Event::Kind::refuted;
    case Inner::conflict:
      return Event::Kind::conflict;
    case Inner::message:
      return Event::Kind::message;
    case Inner::isolated:
      return Event::Kind::isolated;
    case Inner::reconnected:
      return Event::Kind::reconnected;
    case Inner::missed:
      return Event::Kind::missed;
    case Inner::done:
    case Inner::pong:
    case Inner::delayed:
      break;
  }
  GOSSIPOD_ASSERT(false);
  return {};
}

}  // namespace

WaitingEvent to_waiting(swim::Event&& event) {
  WaitingEvent waiting;
  waiting.kind = to_public(event.kind);
  waiting.who = std::move(event.who);
  waiting.incarnation = event.incarnation;
  waiting.state = event.state;
  waiting.cause = event.cause;
  waiting.evidence = event.evidence;
  if (event.other || event.confirmations > 0 || waiting.is_about_messages()) {
    waiting.more = std::make_unique<WaitingEvent::More>();
    waiting.more->other = std::move(event.other);
    waiting.more->accuser = std::move(event.accuser);
    waiting.more->confirmations = event.confirmations;
    waiting.more->from = event.from;
    waiting.more->sender_name = std::move(event.sender_name);
    // Spare capacity would not count against the limit of the queue.
    const bool is_sparse = event.payload.size() < event.payload.capacity() / 4 * 3;
    waiting.more->data = is_sparse ? std::vector{event.payload} : std::move(event.payload);
    waiting.more->packed = static_cast<std::uint16_t>(event.packed);
    waiting.more->reliable = event.reliable;
    waiting.more->missed = event.missed;
  }
  return waiting;
}

WaitingEvent split_first_message(WaitingEvent& waiting) {
  WaitingEvent first;
  first.kind = Event::Kind::message;
  first.more = std::make_unique<WaitingEvent::More>();
  first.more->from = waiting.more->from;
  first.more->sender_name = waiting.more->sender_name;
  const Bytes payload = waiting.payload();
  first.more->data.assign(payload.begin(), payload.end());
  waiting.drop_first_message();
  return first;
}

Event to_event(const WaitingEvent& waiting) {
  Event event;
  event.kind = waiting.kind;
  event.cause = waiting.cause;
  event.evidence = waiting.evidence;
  if (waiting.who) {
    const swim::Identity& who = *waiting.who;
    event.member = {
        std::string{who.name()}, who.endpoint(),      std::string{as_text(who.metadata())},
        who.versions(),          waiting.incarnation, waiting.state};
  }
  if (waiting.more == nullptr) return event;
  const WaitingEvent::More& more = *waiting.more;
  if (more.other && waiting.kind == Event::Kind::conflict) event.other = more.other->endpoint();
  if (more.other && waiting.kind != Event::Kind::conflict) event.by = more.other->name();
  if (more.accuser) event.accuser = more.accuser->name();
  event.confirmations = more.confirmations;
  event.from = more.from;
  event.sender_name.append(more.sender_name);
  event.data.append(as_text(waiting.payload()));
  event.reliable = more.reliable;
  event.missed = more.missed;
  if (more.change) event.state = *more.change;
  return event;
}

}  // namespace gossipod::cluster
