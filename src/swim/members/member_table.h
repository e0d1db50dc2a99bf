// MemberTable: what is believed of each member, ourselves included.
//
// A member is a dense index; its row, its entries in the indexes by name and endpoint and its place
// in the probe order take some 50 bytes. Who it says it is lives in the pool. Places of forgotten
// members are used again. Nothing here decides anything: see Claims.
#pragma once

#include <gossipod/assert.h>
#include <gossipod/endpoint.h>
#include <gossipod/limits.h>
#include <gossipod/member.h>
#include <gossipod/numbers.h>
#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "swim/members/absences.h"
#include "swim/members/merge_rule.h"
#include "swim/members/paged_vector.h"
#include "swim/members/row_index.h"
#include "swim/members/source_aliases.h"

namespace gossipod::swim {

struct Row {
  IdentityRef identity;  // none: a free place
  TimePoint changed;     // when the state last changed
  Incarnation incarnation;
  std::uint32_t suspicion = no_slot;  // Suspicions' slot, while suspect
  std::uint32_t told = no_slot;       // Dissemination's slot, while there is something to tell
  static constexpr std::uint32_t place_bits = 25;
  static constexpr std::uint32_t no_place = (1u << place_bits) - 1;
  std::uint32_t order_at : place_bits = no_place;  // of a free place: the next free one
  enum class Compares : std::uint8_t { unknown, no, yes };
  Compares compares : 2 = Compares::unknown;  // its last ping or ack had a digest
  MemberState state : 2 = MemberState::alive;
  // Suspect or dead without a witness: others are told the next milder state. Left: not gossiped.
  bool local : 1 = false;
  // Suspect, but the application still sees it as alive, because the suspicion may be stale.
  bool unreported : 1 = false;
  // Left, but it may be running: it was removed, or its leave is old or second-hand.
  bool removed : 1 = false;

  [[nodiscard]] MemberState shared_state() const {
    if (!local || state == MemberState::left) return state;
    return state == MemberState::dead ? MemberState::suspect : MemberState::alive;
  }
  [[nodiscard]] MemberState reported_state() const {
    return unreported ? MemberState::alive : state;
  }
  [[nodiscard]] Belief belief() const { return {state, incarnation}; }
  void set_order_at(std::size_t place) {
    GOSSIPOD_ASSERT(place <= no_place);
    order_at = static_cast<std::uint32_t>(place) & no_place;
  }
};
static_assert(sizeof(Row) <= 32 && limits::members_max < Row::no_place);

// Is told when a member starts or stops being alive or suspect. It must not change the table.
class LivenessListener {
 public:
  virtual void on_liveness(TimePoint now, MemberIndex member, bool live) = 0;

 protected:
  ~LivenessListener() = default;
};

class MemberTable {
 public:
  MemberTable(IdentityPool& pool, Rng& rng) : pool_{pool}, rng_{rng} {}
  void set_listener(LivenessListener* listener) { listener_ = listener; }

  [[nodiscard]] std::optional<MemberIndex> find(std::string_view name) const;
  // Whose datagrams come from there, or who has to be told what is sent there.
  [[nodiscard]] std::optional<MemberIndex> find(const Endpoint& endpoint) const;
  // Returns the address of the member whose datagrams arrive from `source`, or else `source`.
  [[nodiscard]] Endpoint sender_at(const Endpoint& source) const {
    return aliases_.empty() || find(source) ? source : aliases_.resolve(source);
  }
  // A datagram of the member at that address has arrived from `source`.
  void note_source(const Endpoint& member, const Endpoint& source) {
    if (source != member && !find(source)) aliases_.add(source, member);
  }
  void forget_sources(const Endpoint& member) { aliases_.forget(member); }
  // By name or endpoint, if it is alive or suspect.
  [[nodiscard]] std::optional<MemberIndex> find_live(const auto& key) const {
    const auto member = find(key);
    return member && !is_gone((*this)[*member].state) ? member : std::nullopt;
  }
  // The identity of the member of that name, or else one that has only the name.
  [[nodiscard]] IdentityRef identity_named(std::string_view name) const {
    if (const auto member = find(name)) return (*this)[*member].identity;
    return pool_.intern({.name = name});
  }
  // The member of that name, unless it has moved to another endpoint.
  [[nodiscard]] std::optional<MemberIndex> find_unmoved(const Identity& who) const;
  // These will be looked for: asks the memory for all of them together, or each would be waited for
  // three times, one after another: its index entry, its row, its identity.
  static constexpr std::size_t expected_max = 32;
  void expect(std::span<const std::string_view> names) const;
  [[nodiscard]] const Row& operator[](MemberIndex index) const { return rows_[index.value()]; }
  // For the slots that the parts keep in a row; beliefs change through the functions below.
  [[nodiscard]] Row& row(MemberIndex index) { return rows_[index.value()]; }

  // A new member, placed at random in the probe order so that it is probed within this round or the
  // next (SWIM 4.3).
  MemberIndex add(IdentityRef identity, Belief belief, TimePoint now);
  // Makes room for so many members in total.
  void reserve(std::size_t members);
  void remove(MemberIndex index);
  void set_identity(MemberIndex index, IdentityRef identity);  // of the same name
  void set_incarnation(MemberIndex index, Incarnation incarnation);
  // Clears `local`, `unreported` and `removed`.
  void set_state(MemberIndex index, MemberState state, TimePoint now);
  void set_local(MemberIndex index, bool local);
  void set_removed(MemberIndex index, bool removed);
  void set_unreported(MemberIndex index, bool unreported);

  // How many are known, ourselves and the dead included: N in all formulas.
  [[nodiscard]] std::size_t size() const { return order_.size(); }
  [[nodiscard]] std::size_t slots() const { return rows_.size(); }
  [[nodiscard]] std::size_t count(MemberState state) const {
    return counts_[static_cast<std::size_t>(state)];
  }
  // `self` counts even while it leaves.
  [[nodiscard]] std::size_t size_without_left(MemberIndex self) const {
    return size() - count(MemberState::left) + ((*this)[self].state == MemberState::left ? 1 : 0);
  }
  // Alive or suspect, ourselves included.
  [[nodiscard]] std::size_t live() const {
    return count(MemberState::alive) + count(MemberState::suspect);
  }
  [[nodiscard]] std::size_t bytes() const;
  // It has answered from its endpoint: if others claim to be there, it is found all the same.
  void index_endpoint(MemberIndex index);
  // What we believe of everybody: see digest.h.
  [[nodiscard]] std::uint32_t digest() const { return digest_; }
  // Grows with every change anybody could see.
  [[nodiscard]] std::uint64_t epoch() const { return epoch_; }
  // Grows only when somebody comes or goes.
  [[nodiscard]] std::uint64_t passages() const { return passages_; }

  // --- Probe order: random round robin
  // The next in the order; nothing at the end of a round, which also starts the next one,
  // reshuffled.
  [[nodiscard]] std::optional<MemberIndex> next_in_order();
  [[nodiscard]] const std::vector<MemberIndex>& order() const { return order_; }

  [[nodiscard]] Absences& absences() { return absences_; }
  [[nodiscard]] const Absences& absences() const { return absences_; }

  // Pages of 64 places that changed since this was asked last.
  [[nodiscard]] std::optional<std::size_t> poll_changed_page();

 private:
  [[nodiscard]] std::uint32_t hash_of(const Endpoint& endpoint) const;
  void forget_endpoint(MemberIndex index);
  void remove_from_endpoint_index(MemberIndex index);
  // Lets another live member at the same endpoint, if any, take its place in the index.
  void yield_endpoint(MemberIndex index);
  void touch(MemberIndex index);

  IdentityPool& pool_;
  Rng& rng_;
  LivenessListener* listener_ = nullptr;
  PagedVector<Row> rows_;
  RowIndex by_name_;
  RowIndex by_endpoint_;                                    // who was heard of last at each
  std::set<std::pair<Endpoint, std::uint32_t>> displaced_;  // the live rows that it does not hold
  std::vector<MemberIndex> order_;
  std::vector<std::uint32_t> changed_pages_;
  std::vector<bool> page_changed_;
  std::array<std::size_t, 4> counts_{};
  SourceAliases aliases_;
  Absences absences_;
  std::uint64_t epoch_ = 0;
  std::uint64_t passages_ = 0;
  std::uint32_t digest_ = 0;
  std::size_t cursor_ = 0;
  std::uint32_t free_ = Row::no_place;
};

}  // namespace gossipod::swim
