#include "swim/members/member_table.h"

#include <algorithm>

#include "swim/common/digest.h"

namespace gossipod::swim {
namespace {
constexpr std::size_t page_rows = 64;

std::uint32_t part_of_digest(const Row& row) {
  const bool counts = row.identity && !is_gone(row.state);
  return counts ? digest_part(row.identity->name(), row.incarnation) : 0;
}
}  // namespace

std::optional<MemberIndex> MemberTable::find(std::string_view name) const {
  const std::uint32_t row = by_name_.find(
      pool_.hash(name), [&](std::uint32_t at) { return rows_[at].identity->name() == name; });
  return row == no_slot ? std::nullopt : std::optional{MemberIndex{row}};
}

std::optional<MemberIndex> MemberTable::find(const Endpoint& endpoint) const {
  const std::uint32_t row = by_endpoint_.find(hash_of(endpoint), [&](std::uint32_t at) {
    return rows_[at].identity->endpoint() == endpoint;
  });
  return row == no_slot ? std::nullopt : std::optional{MemberIndex{row}};
}

void MemberTable::expect(std::span<const std::string_view> names) const {
  constexpr std::size_t in_cache_anyway = 512;  // members; found by measuring
  if (rows_.size() < in_cache_anyway) return;
  GOSSIPOD_ASSERT(names.size() <= expected_max);
  std::array<std::uint32_t, expected_max> hashes;
  for (std::size_t i = 0; i < names.size(); ++i) {
    hashes[i] = pool_.hash(names[i]);
    by_name_.expect(hashes[i]);
  }
  std::array<std::uint32_t, expected_max> rows;
  for (std::size_t i = 0; i < names.size(); ++i) {
    rows[i] = by_name_.likely(hashes[i]);
    if (rows[i] != no_slot) __builtin_prefetch(&rows_[rows[i]]);
  }
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (rows[i] == no_slot) continue;
    const auto* identity = reinterpret_cast<const char*>(rows_[rows[i]].identity.get());
    __builtin_prefetch(identity);
    __builtin_prefetch(identity + 64);
  }
}

void MemberTable::reserve(std::size_t members) {
  rows_.reserve(members);
  order_.reserve(members);
}

MemberIndex MemberTable::add(IdentityRef identity, Belief belief, TimePoint now) {
  std::uint32_t place = free_;
  if (place != Row::no_place) {
    free_ = rows_[place].order_at;
  } else {
    place = static_cast<std::uint32_t>(rows_.size());
    rows_.emplace_back();
  }
  if (const std::size_t size = order_.size(); size == order_.capacity()) {
    order_.reserve(size + std::max<std::size_t>(size / 8, 8));
  }
  const MemberIndex index{place};
  by_name_.add(identity->name_hash(), place,
               [this](std::uint32_t at) { return rows_[at].identity->name_hash(); });
  Row& row = rows_[place];
  row = Row{.identity = std::move(identity),
            .changed = now,
            .incarnation = belief.incarnation,
            .state = belief.state};
  row.set_order_at(order_.size());
  order_.push_back(index);
  if (order_.size() > 1) {
    const std::uint32_t at = rng_.below(static_cast<std::uint32_t>(order_.size() - 1));
    std::swap(order_[at], order_.back());
    rows_[order_[at].value()].set_order_at(at);
    rows_[order_.back().value()].set_order_at(order_.size() - 1);
  }
  ++counts_[static_cast<std::size_t>(belief.state)];
  if (!is_gone(belief.state)) {
    index_endpoint(index);
    ++passages_;
  }
  digest_ += part_of_digest(row);
  touch(index);
  if (listener_ != nullptr && !is_gone(belief.state)) listener_->on_liveness(now, index, true);
  return index;
}

void MemberTable::remove(MemberIndex index) {
  Row& row = rows_[index.value()];
  GOSSIPOD_ASSERT(row.identity && row.suspicion == no_slot && row.told == no_slot);
  digest_ -= part_of_digest(row);
  by_name_.remove(row.identity->name_hash(), index.value(),
                  [this](std::uint32_t at) { return rows_[at].identity->name_hash(); });
  forget_endpoint(index);
  --counts_[static_cast<std::size_t>(row.state)];
  if (!is_gone(row.state)) ++passages_;
  // Fill the gap so that nobody is skipped or probed twice in this round: from the end if the gap
  // lies ahead of the cursor, else by way of the last one that was probed.
  std::uint32_t gap = row.order_at;
  const auto fill = [&](std::size_t from) {
    if (from == gap) return;  // whoever stands there has been moved already, or is the one to go
    order_[gap] = order_[from];
    rows_[order_[gap].value()].set_order_at(gap);
    gap = static_cast<std::uint32_t>(from);
  };
  if (gap < cursor_) fill(--cursor_);
  fill(order_.size() - 1);
  order_.pop_back();
  row = Row{};
  row.set_order_at(free_);
  free_ = index.value();
  touch(index);
}

void MemberTable::set_identity(MemberIndex index, IdentityRef identity) {
  Row& row = rows_[index.value()];
  const bool moved = row.identity->endpoint() != identity->endpoint();
  if (moved) forget_endpoint(index);
  row.identity = std::move(identity);
  if (moved && !is_gone(row.state)) index_endpoint(index);
  touch(index);
}

void MemberTable::set_incarnation(MemberIndex index, Incarnation incarnation) {
  Row& row = rows_[index.value()];
  digest_ -= part_of_digest(row);
  row.incarnation = incarnation;
  digest_ += part_of_digest(row);
  touch(index);
}

void MemberTable::set_state(MemberIndex index, MemberState state, TimePoint now) {
  Row& row = rows_[index.value()];
  --counts_[static_cast<std::size_t>(row.state)];
  ++counts_[static_cast<std::size_t>(state)];
  if (is_gone(row.state) && !is_gone(state)) index_endpoint(index);
  const bool passes = is_gone(row.state) != is_gone(state);
  if (passes) ++passages_;
  digest_ -= part_of_digest(row);
  row.state = state;
  row.local = false;
  row.unreported = false;
  row.removed = false;
  digest_ += part_of_digest(row);
  row.changed = now;
  if (passes && is_gone(state)) yield_endpoint(index);
  touch(index);
  if (passes && listener_ != nullptr) listener_->on_liveness(now, index, !is_gone(state));
}

std::optional<MemberIndex> MemberTable::find_unmoved(const Identity& who) const {
  const auto member = find(who.name());
  return member && (*this)[*member].identity->endpoint() == who.endpoint() ? member : std::nullopt;
}

void MemberTable::set_local(MemberIndex index, bool local) {
  Row& row = rows_[index.value()];
  if (row.local == local) return;
  row.local = local;
  touch(index);
}

void MemberTable::set_removed(MemberIndex index, bool removed) {
  rows_[index.value()].removed = removed;
  touch(index);
}

void MemberTable::set_unreported(MemberIndex index, bool unreported) {
  rows_[index.value()].unreported = unreported;
  touch(index);
}

std::size_t MemberTable::bytes() const {
  return rows_.capacity() * sizeof(Row) + by_name_.bytes() + by_endpoint_.bytes() +
         order_.capacity() * sizeof(MemberIndex);
}

std::optional<MemberIndex> MemberTable::next_in_order() {
  if (cursor_ < order_.size()) return order_[cursor_++];
  cursor_ = 0;
  rng_.shuffle(std::span{order_});
  for (std::uint32_t at = 0; at < order_.size(); ++at) rows_[order_[at].value()].set_order_at(at);
  return std::nullopt;
}

std::optional<std::size_t> MemberTable::poll_changed_page() {
  if (changed_pages_.empty()) return std::nullopt;
  const std::size_t page = changed_pages_.back();
  changed_pages_.pop_back();
  page_changed_[page] = false;
  return page;
}

void MemberTable::touch(MemberIndex index) {
  ++epoch_;
  const std::size_t page = index.value() / page_rows;
  if (page >= page_changed_.size()) page_changed_.resize(page + 1);
  if (page_changed_[page]) return;
  page_changed_[page] = true;
  changed_pages_.push_back(static_cast<std::uint32_t>(page));
}

std::uint32_t MemberTable::hash_of(const Endpoint& endpoint) const {
  static_assert(sizeof(Endpoint) == sizeof(endpoint.ip) + sizeof(endpoint.port));
  return pool_.hash({reinterpret_cast<const char*>(&endpoint), sizeof(endpoint)});
}

// Each endpoint is in the index once, however many claim to be there: so it stays quick.
void MemberTable::index_endpoint(MemberIndex index) {
  const Endpoint& endpoint = rows_[index.value()].identity->endpoint();
  if (const auto before = find(endpoint)) {
    if (*before == index) return;
    displaced_.erase({endpoint, index.value()});
    if (!is_gone(rows_[before->value()].state)) displaced_.emplace(endpoint, before->value());
    remove_from_endpoint_index(*before);
  }
  by_endpoint_.add(hash_of(endpoint), index.value(),
                   [this](std::uint32_t row) { return hash_of(rows_[row].identity->endpoint()); });
}

void MemberTable::yield_endpoint(MemberIndex index) {
  const Endpoint& endpoint = rows_[index.value()].identity->endpoint();
  if (displaced_.erase({endpoint, index.value()}) > 0) return;
  const auto next = displaced_.lower_bound({endpoint, 0});
  if (next == displaced_.end() || next->first != endpoint || find(endpoint) != index) return;
  index_endpoint(MemberIndex{next->second});
  displaced_.erase({endpoint, index.value()});
}

void MemberTable::forget_endpoint(MemberIndex index) {
  yield_endpoint(index);
  if (find(rows_[index.value()].identity->endpoint()) == index) remove_from_endpoint_index(index);
}

void MemberTable::remove_from_endpoint_index(MemberIndex index) {
  const Endpoint& endpoint = rows_[index.value()].identity->endpoint();
  by_endpoint_.remove(hash_of(endpoint), index.value(), [this](std::uint32_t row) {
    return hash_of(rows_[row].identity->endpoint());
  });
}

}  // namespace gossipod::swim
