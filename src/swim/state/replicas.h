// Replicas: the maps that this node holds, by member, and the rules by which they advance. Every
// change goes through this class, which keeps the digest and the memory total, and reports it to
// the application.
#pragma once

#include <gossipod/error.h>
#include <gossipod/state.h>
#include <gossipod/swim/types.h>

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "swim/members/node_view.h"
#include "swim/state/replica.h"
#include "swim/state/retired_stamps.h"

namespace gossipod::swim {

// Whether the whole cluster writes often. If it does not, state traffic is not what
// delays a node, and holding it back would not help.
class WriteLoad {
 public:
  void add(TimePoint now, std::uint64_t writes) {
    const auto counted = static_cast<Duration::rep>(std::min(writes, counted_max));
    high_until_ = std::min(std::max(high_until_, now - burst) + counted * gap, now + memory);
  }
  [[nodiscard]] bool is_high(TimePoint now) const { return now < high_until_; }

 private:
  static constexpr Duration gap = std::chrono::milliseconds{20};
  static constexpr Duration burst = std::chrono::seconds{2};
  static constexpr Duration memory = std::chrono::seconds{10};
  static constexpr std::uint64_t counted_max = 16;  // of those that arrive together

  TimePoint high_until_ = TimePoint::min();
};

[[nodiscard]] inline Error state_has_ended() {
  return {Errc::left, {}, "this node has left the cluster"};
}

class Replicas : private NodeView {
 public:
  Replicas(Context& context, const MemberTable& table) : NodeView{context, table} {}
  [[nodiscard]] const MemberTable& table() const { return table_; }

  void on_live(MemberIndex member);
  void on_gone(MemberIndex member);

  // Both are for other members. apply() returns false, and changes nothing, if the record
  // contradicts the map that it is based on.
  [[nodiscard]] bool apply(TimePoint now, MemberIndex member, const wire::StateRecord& record);
  void announce(MemberIndex member, Stamp stamp);
  // Replaces the local map. Without `changes`, readers need a snapshot.
  void set_own(State map, std::optional<std::span<const KeyChange>> changes);
  // Makes refused maps wanted again if they fit by now. Returns true if there are any.
  [[nodiscard]] bool reconsider_refused();

  // Another live member that has both this name and this address.
  [[nodiscard]] std::optional<MemberIndex> find_peer(const wire::StateSender& sender) const;
  [[nodiscard]] std::uint32_t slots() const { return static_cast<std::uint32_t>(replicas_.size()); }
  [[nodiscard]] Replica& operator[](MemberIndex member) { return replicas_[member.value()]; }
  [[nodiscard]] const Replica& operator[](MemberIndex member) const {
    return replicas_[member.value()];
  }
  [[nodiscard]] const Replica& own() const { return (*this)[context_.self]; }
  [[nodiscard]] bool is_capable_peer(MemberIndex member) const {
    return member != context_.self && member.value() < slots() &&
           (*this)[member].support == Replica::Support::yes;
  }
  [[nodiscard]] wire::StateSender sender() const;
  // The sum of a hash of name and stamp over all maps that are held or refused.
  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] WriteLoad& load() { return load_; }

  [[nodiscard]] std::optional<StateUpdate> poll_update() { return updates_.pop(); }
  [[nodiscard]] std::size_t maps() const { return maps_; }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }
  void check_invariants() const;

 private:
  struct Content {
    Stamp stamp;
    std::optional<State> map{};
    std::optional<std::uint32_t> refused_bytes{};
  };
  [[nodiscard]] std::uint64_t digest_part(MemberIndex member) const;
  [[nodiscard]] bool fits(const Replica& replica, std::size_t bytes) const;
  void replace(MemberIndex member, Content content);
  void refuse(TimePoint now, MemberIndex member, const wire::StateRecord& record);

  std::vector<Replica> replicas_;
  RetiredStamps retired_;
  WriteLoad load_;
  Fifo<StateUpdate, 0> updates_;
  std::uint64_t digest_ = 0;
  std::size_t maps_ = 0;
  std::size_t bytes_ = 0;  // of the other members' maps
  bool has_shrunk_ = false;
  std::size_t refused_ = 0;
};

}  // namespace gossipod::swim
