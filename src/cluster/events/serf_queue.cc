#include "cluster/events/serf_queue.h"

#include <gossipod/rendezvous.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <string>

namespace gossipod::cluster {
namespace {

// The positions in the queue of the events that coalescing keeps for one member.
class KeptEvents {
 public:
  // Call in the order of the queue.
  void add(serf::Event::Kind kind, std::size_t position) {
    using enum serf::Event::Kind;
    if (kind == member_update) {
      update_ = position;
    } else if (kind == member_leave || kind == member_failed) {
      gone_ = position;
    } else {
      if (join_ == none && reap_ == none) first_gone_ = gone_;
      update_ = gone_ = join_ = none;
      (kind == member_join ? join_ : reap_) = position;
    }
  }
  // `listed`: the application knows the member from events that it has already taken.
  [[nodiscard]] bool has(std::size_t position, bool listed) const {
    if (position == first_gone_ || position == reap_) return listed;
    return position == join_ || position == update_ || position == gone_;
  }

 private:
  static constexpr std::size_t none = SIZE_MAX;
  // These end the membership that the application knows.
  std::size_t first_gone_ = none;
  std::size_t reap_ = none;
  // These describe the newest one.
  std::size_t join_ = none;
  std::size_t update_ = none;
  std::size_t gone_ = none;
};

// Not std::hash, which has only 32 bits on some systems.
std::uint64_t hash_of_name(std::string_view name) { return Rendezvous::score(name, {}); }

}  // namespace

Role SerfEventPolicy::role(const Item& item) {
  using enum serf::Event::Kind;
  if (item->kind == user || item->kind == query) return Role::message;
  if (item->kind == missed) return Role::notice;
  return item->kind == state_changed ? Role::state : Role::membership;
}

std::size_t SerfEventPolicy::cost(const Item& item) {
  const Role kind = role(item);
  if (kind == Role::membership || kind == Role::state) {
    return std::max<std::size_t>(item->members.size(), 1);
  }
  std::size_t bytes =
      sizeof(serf::Event) + item->name.size() + item->payload.size() + item->from.size();
  for (const std::string& node : item->nodes) bytes += sizeof(std::string) + node.size();
  return bytes;
}

serf::Event SerfEventPolicy::to_value(Item& item) {
  for (const serf::Member& member : item->members) {
    set_listed(member.name, item->kind != serf::Event::Kind::member_reap);
  }
  if (item->kind == serf::Event::Kind::query) {
    const Duration waited = clock_ != nullptr ? clock_->now() - item->at : Duration{0};
    item->remaining = std::max(item->timeout - std::max(waited, Duration{0}), Duration{0});
  }
  if (item->kind == serf::Event::Kind::user && on_read_) on_read_(*item);
  return std::move(*item);
}

bool SerfEventPolicy::expired(const Item& item) const {
  return item->kind == serf::Event::Kind::query && clock_ != nullptr &&
         clock_->now() - item->at > item->timeout;
}

void SerfEventPolicy::make_notice(Item& item, std::uint64_t count) {
  // Assigning an empty string would keep the buffer of the payload.
  const serf::Event dropped = std::move(*item);
  *item = {.kind = serf::Event::Kind::missed, .at = dropped.at, .missed = count};
}

void SerfEventPolicy::coalesce(std::vector<Item>& items) const {
  std::map<std::string, KeptEvents, std::less<>> kept;
  for (std::size_t i = 0; i < items.size(); ++i) {
    for (const serf::Member& member : items[i]->members) kept[member.name].add(items[i]->kind, i);
  }
  for (std::size_t i = 0; i < items.size(); ++i) {
    std::vector<serf::Member>& members = items[i]->members;
    const auto erased = std::erase_if(members, [&](const serf::Member& member) {
      return !kept[member.name].has(i, is_listed(member.name));
    });
    if (erased == 0) continue;
    // A new vector releases the space of the erased members.
    members = std::vector<serf::Member>(std::make_move_iterator(members.begin()),
                                        std::make_move_iterator(members.end()));
    if (members.empty()) items[i] = nullptr;
  }
  std::erase(items, nullptr);
}

bool SerfEventPolicy::is_listed(std::string_view name) const {
  return std::ranges::binary_search(listed_, hash_of_name(name));
}

void SerfEventPolicy::set_listed(std::string_view name, bool listed) {
  const std::uint64_t hash = hash_of_name(name);
  const auto at = std::ranges::lower_bound(listed_, hash);
  const bool found = at != listed_.end() && *at == hash;
  if (listed && !found) listed_.insert(at, hash);
  if (!listed && found) listed_.erase(at);
}

}  // namespace gossipod::cluster
