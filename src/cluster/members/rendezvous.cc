#include <gossipod/rendezvous.h>

#include <algorithm>
#include <string>
#include <utility>

#include "base/hash.h"

namespace gossipod::inline v0 {
namespace {

std::uint64_t place_hash(std::uint64_t name, std::uint32_t place) {
  return split_mix(name + place * golden_ratio);
}

}  // namespace

std::uint64_t Rendezvous::score(std::string_view member, std::string_view key,
                                std::uint32_t place) {
  return split_mix(place_hash(fnv(member), place) + split_mix(fnv(key)));
}

Rendezvous::Rendezvous(Members members, const Weigh& weigh) : members_{std::move(members)} {
  candidates_.reserve(members_.size());
  places_.reserve(members_.size());
  for (const MemberEntry& member : members_) {
    const std::uint32_t weight = weigh ? std::min(weigh(member), weight_max) : 1;
    if (weight == 0) continue;
    const std::uint64_t name = fnv(member.name());
    for (std::uint32_t i = 0; i < weight; ++i) {
      places_.push_back({place_hash(name, i), candidates_.size()});
    }
    candidates_.push_back({&member, weight});
  }
}

bool Rendezvous::precedes(const Scored& a, const Scored& b) const {
  if (a.score != b.score) return a.score > b.score;
  return candidates_[a.candidate].member->name() < candidates_[b.candidate].member->name();
}

// `places` must not be empty.
std::size_t Rendezvous::first(const std::vector<Place>& places, std::uint64_t key) const {
  Scored best{split_mix(places[0].hash + key), places[0].candidate};
  for (const Place& place : places) {
    const Scored next{split_mix(place.hash + key), place.candidate};
    if (precedes(next, best)) best = next;
  }
  return best.candidate;
}

const MemberEntry* Rendezvous::owner(std::string_view key) const {
  if (places_.empty()) return nullptr;
  return candidates_[first(places_, split_mix(fnv(key)))].member;
}

std::vector<const MemberEntry*> Rendezvous::owners(std::string_view key, std::size_t count) const {
  const std::uint64_t hash = split_mix(fnv(key));
  std::vector<Scored> order;
  order.reserve(candidates_.size());
  for (const Place& place : places_) {  // a member's places are contiguous
    const Scored next{split_mix(place.hash + hash), place.candidate};
    if (order.size() == place.candidate) {
      order.push_back(next);
    } else {
      order.back().score = std::max(order.back().score, next.score);
    }
  }
  count = std::min(count, order.size());
  std::partial_sort(order.begin(), order.begin() + static_cast<std::ptrdiff_t>(count), order.end(),
                    [this](const Scored& a, const Scored& b) { return precedes(a, b); });
  std::vector<const MemberEntry*> owners;
  owners.reserve(count);
  for (std::size_t i = 0; i < count; ++i) owners.push_back(candidates_[order[i].candidate].member);
  return owners;
}

std::vector<const MemberEntry*> Rendezvous::partitions(std::uint32_t count,
                                                       std::uint32_t slack) const {
  std::vector<const MemberEntry*> owners(count, nullptr);
  if (candidates_.empty()) return owners;

  const std::uint64_t all = 100 * std::uint64_t{places_.size()};  // a place is one unit of weight
  const std::uint64_t parts = std::uint64_t{count} * (100 + std::min(slack, slack_max));
  std::vector<std::uint64_t> room;
  room.reserve(candidates_.size());
  for (const Candidate& each : candidates_) room.push_back((parts * each.weight + all - 1) / all);

  // Members are removed from `open` when they reach their capacity.
  std::vector<Place> open = places_;
  for (std::uint32_t partition = 0; partition < count; ++partition) {
    const std::size_t owner = first(open, split_mix(fnv(std::to_string(partition))));
    owners[partition] = candidates_[owner].member;
    if (--room[owner] > 0) continue;
    std::erase_if(open, [owner](const Place& place) { return place.candidate == owner; });
  }
  return owners;
}

}  // namespace gossipod::inline v0
