// SerfQueue and ReplyQueue: the EventChannels for Serf's events, and for the replies to one query.
#pragma once

#include <gossipod/serf/types.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/events/event_channel.h"
#include "cluster/loop/loop_clock.h"

namespace gossipod::cluster {

class SerfEventPolicy {
 public:
  using Item = std::unique_ptr<serf::Event>;
  using Value = serf::Event;
  using Notice = serf::Event;
  static constexpr bool released_on_loop = false;

  SerfEventPolicy() = default;  // queries do not expire
  // `on_read` gets each user event on the thread that takes it, without the queue's lock.
  using OnRead = std::function<void(const serf::Event&)>;
  explicit SerfEventPolicy(std::shared_ptr<const LoopClock> clock, OnRead on_read = {})
      : clock_{std::move(clock)}, on_read_{std::move(on_read)} {}

  [[nodiscard]] static Role role(const Item& item);
  [[nodiscard]] static std::size_t cost(const Item& item);
  [[nodiscard]] serf::Event to_value(Item& item);
  [[nodiscard]] bool expired(const Item& item) const;
  static Notice& notice_of(Item& item) { return *item; }
  static void make_notice(Item& item, std::uint64_t count);
  // Keeps at most five events of each member, in their order and always with its newest one. A
  // member that was reaped before the application heard of it leaves none.
  void coalesce(std::vector<Item>& items) const;
  static StateChanged& change_of(Item& item) { return item->state; }

 private:
  [[nodiscard]] bool is_listed(std::string_view name) const;
  void set_listed(std::string_view name, bool listed);

  std::shared_ptr<const LoopClock> clock_;
  OnRead on_read_;
  // The members that the application has heard of, until it gets their reap. The queue alone does
  // not show this, because a failed member joins like a new one. Sorted hashes of the names need no
  // allocation per member.
  std::vector<std::uint64_t> listed_;
};

struct ReplyPolicy {
  using Item = serf::Reply;
  using Value = serf::Reply;
  using Notice = void;
  static constexpr bool released_on_loop = false;

  static Role role(const Item& /*item*/) { return Role::message; }
  static std::size_t cost(const Item& item) {
    return sizeof item + item.from.size() + item.payload.size();
  }
  static Value to_value(Item& item) { return std::move(item); }
};

using SerfQueue = EventChannel<SerfEventPolicy>;
using ReplyQueue = EventChannel<ReplyPolicy>;

}  // namespace gossipod::cluster
