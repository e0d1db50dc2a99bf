// EventQueue: the EventChannel for the events of a SWIM node.
#pragma once

#include <gossipod/event.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "cluster/events/event_channel.h"
#include "cluster/events/merge_waiting.h"
#include "cluster/events/waiting_event.h"

namespace gossipod::cluster {

struct NodeEventPolicy {
  using Item = WaitingEvent;
  using Value = Event;
  using Notice = WaitingEvent::More;
  static constexpr bool released_on_loop = true;

  static Role role(const Item& item) {
    if (item.kind == Event::Kind::message) {
      return item.more->reliable ? Role::reliable_message : Role::message;
    }
    if (item.kind == Event::Kind::missed) return Role::notice;
    return item.kind == Event::Kind::state_changed ? Role::state : Role::membership;
  }
  static std::size_t cost(const Item& item) {
    if (!item.is_about_messages()) return 1;
    return count(item) * overhead(item) + item.payload_bytes();
  }
  static std::size_t count(const Item& item) {
    return item.kind == Event::Kind::message ? std::max<std::size_t>(item.more->packed, 1) : 1;
  }
  static std::size_t overhead(const Item& item) {
    return sizeof item + sizeof(Notice) + item.more->sender_name.size();
  }
  static std::size_t drop_first(Item& item) { return overhead(item) + item.drop_first_message(); }
  static Item split_first(Item& item) { return split_first_message(item); }
  static bool overwrite(Event& event, const Item& item) {
    if (event.kind != Event::Kind::message || item.kind != Event::Kind::message) return false;
    event.from = item.more->from;
    event.reliable = item.more->reliable;
    if (event.sender_name != item.more->sender_name) event.sender_name = item.more->sender_name;
    event.data.assign(as_text(item.payload()));
    return true;
  }
  static Event to_value(const Item& item) { return to_event(item); }
  static Notice& notice_of(Item& item) { return *item.more; }
  static void make_notice(Item& item, std::uint64_t count) {
    item.kind = Event::Kind::missed;
    *item.more = {};
    item.more->missed = count;
  }
  static void coalesce(std::vector<Item>& items) { merge_waiting(items); }
  static StateChanged& change_of(Item& item) { return *item.more->change; }
};

using EventQueue = EventChannel<NodeEventPolicy>;

}  // namespace gossipod::cluster
