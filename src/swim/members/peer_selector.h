// PeerSelector: chooses other members, for gossip, probes, push-pulls, pulls, repairs and relays. A
// rule consists of a group of members, a filter and an order.
//
// Threads: not thread-safe. It keeps the memory of its result.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "swim/common/digest.h"
#include "swim/members/node_view.h"

namespace gossipod::swim {

struct AnyPeer {
  bool operator()(MemberIndex /*member*/) const { return true; }
};

// --- Orders

// As in memberlist: exhaustive in a small table, otherwise at most three draws per member.
struct AtRandom {};
// By position in the table, from `cursor` on, which advances. It examines each position at most
// once.
struct InTurn {
  std::uint32_t& cursor;
  std::size_t examined_max = SIZE_MAX;
  std::size_t rejected_max = SIZE_MAX;  // by the filter
};
// One member of the lowest rank, at random. The filter sees only those that could still win.
template <class Rank>
struct Lowest {
  Rank rank;
};
template <class Rank>
Lowest(Rank) -> Lowest<Rank>;
// The successors of this node, nearest first, when all members are ordered cyclically by a hash of
// their names. The hash must never change, or releases would disagree on neighbours.
struct AlongRing {};

class PeerSelector : private NodeView {
 public:
  PeerSelector(Context& context, const MemberTable& table) : NodeView{context, table} {}

  // Returns up to `count` different members. The result is valid until the next call.
  template <class Filter = AnyPeer, class Order = AtRandom>
  const std::vector<MemberIndex>& select(std::size_t count, Peers group, Filter filter = {},
                                         Order order = {}) {
    chosen_.clear();
    if (count > 0) collect(count, group, filter, order);
    return chosen_;
  }
  template <class Filter = AnyPeer, class Order = AtRandom>
  std::optional<MemberIndex> select_one(Peers group, Filter filter = {}, Order order = {}) {
    if (select(1, group, filter, order).empty()) return std::nullopt;
    return chosen_.front();
  }

  using NodeView::is_in;

 private:
  template <class Filter>
  void collect(std::size_t count, Peers group, Filter& filter, AtRandom /*order*/) {
    const std::vector<MemberIndex>& all = table_.order();
    const auto size = static_cast<std::uint32_t>(all.size());
    if (size < 3 * count) {
      chosen_ = all;  // the candidates; the chosen ones follow them
      for (std::uint32_t left = size; left > 0 && chosen_.size() < size + count; --left) {
        const MemberIndex drawn =
            std::exchange(chosen_[context_.rng.below(left)], MemberIndex{chosen_[left - 1]});
        if (is_in(group, drawn) && filter(drawn)) chosen_.push_back(drawn);
      }
      chosen_.erase(chosen_.begin(), chosen_.begin() + static_cast<std::ptrdiff_t>(size));
      return;
    }
    for (std::uint32_t draws = 0; draws < 3 * size && chosen_.size() < count; ++draws) {
      const MemberIndex drawn = all[context_.rng.below(size)];
      const bool is_new = std::ranges::find(chosen_, drawn) == chosen_.end();
      if (is_new && is_in(group, drawn) && filter(drawn)) chosen_.push_back(drawn);
    }
  }

  template <class Filter>
  void collect(std::size_t count, Peers group, Filter& filter, InTurn order) {
    std::size_t left = std::min(order.examined_max, table_.slots());
    for (; left > 0 && chosen_.size() < count; --left) {
      const MemberIndex member{order.cursor++ % static_cast<std::uint32_t>(table_.slots())};
      if (!is_in(group, member)) continue;
      if (filter(member)) {
        chosen_.push_back(member);
      } else if (order.rejected_max-- == 0) {
        return;
      }
    }
  }

  template <class Filter, class Rank>
  void collect(std::size_t /*count*/, Peers group, Filter& filter, Lowest<Rank> order) {
    decltype(order.rank(MemberIndex{})) best{};
    std::uint32_t ties = 0;
    for (std::uint32_t slot = 0; slot < table_.slots(); ++slot) {
      const MemberIndex member{slot};
      if (!is_in(group, member)) continue;
      const auto rank = order.rank(member);
      if ((ties > 0 && best < rank) || !filter(member)) continue;
      ties = rank == best ? ties + 1 : 1;
      best = rank;
      if (context_.rng.below(ties) == 0) chosen_ = {member};
    }
  }

  template <class Filter>
  void collect(std::size_t count, Peers group, Filter& filter, AlongRing /*order*/) {
    const auto distance = [this, own = common_hash(local_identity()->name())](MemberIndex member) {
      return common_hash(table_[member].identity->name()) - own;
    };
    std::uint64_t farthest = UINT64_MAX;
    for (std::uint32_t slot = 0; slot < table_.slots(); ++slot) {
      const MemberIndex member{slot};
      if (!is_in(group, member) || distance(member) > farthest || !filter(member)) continue;
      chosen_.insert(std::ranges::upper_bound(chosen_, distance(member), {}, distance), member);
      if (chosen_.size() > count) chosen_.pop_back();
      if (chosen_.size() == count) farthest = distance(chosen_.back());
    }
  }

  std::vector<MemberIndex> chosen_;
};

}  // namespace gossipod::swim
