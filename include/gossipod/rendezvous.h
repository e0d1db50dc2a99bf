// Rendezvous hashing: assigns keys to members without coordination. Members with the same member
// list compute the same assignment. When a member joins or leaves, only its share moves.
//
//   const gossipod::Rendezvous work{node.members()};
//   work.owner("customer 17")->name();      // one owner per key
//   work.owners("customer 17", 3);          // the owner and two replicas
//   work.partitions(256)[17]->endpoint();   // partitions, assigned with bounded load
//
// This is not a lock. Changes take about a second to spread, and both sides of a network partition
// keep running. Until the member lists converge, a key may have two owners; see
// docs/sharing_work.md.
//
// Alive and suspect members take part, so a brief suspicion moves no keys. Members are identified
// by name, so one that restarts or changes its address gets the same keys again.
//
// Threads: immutable and thread-safe. Ownership: holds the snapshot, and returned pointers refer to
// it. Cost: a few nanoseconds per key and member.
//
// The algorithm is specified here for other languages and will never change. Strings are bytes, and
// arithmetic is modulo 2^64:
//
//   fnv(text)     h = 0xcbf29ce484222325; for each byte: h = (h ^ byte) * 0x100000001b3   (FNV-1a)
//   mix(z)        z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9
//                 z = (z ^ (z >> 27)) * 0x94d049bb133111eb
//                 z ^ (z >> 31)                                                       (SplitMix64)
//   score(member, key)  mix(mix(fnv(member)) + mix(fnv(key)))
//                 score("anna", "customer 17") is 0xb69d86ff26bc2871
//
// The owner is the member with the highest score, and ties go to the bytewise smallest name.
// Further owners follow in the same order. A member of weight w has w places (virtual nodes). Place
// i, counted from 0, uses mix(fnv(member) + i * 0x9e3779b97f4a7c15) instead of mix(fnv(member)),
// and the member's highest score counts.
//
// The key of partition p is p in decimal: "0", "1", ... Partitions are assigned in that order, each
// to the first of its owners that has spare capacity. A member's capacity is
//
//   ceil(partitions * (100 + slack) * weight / (100 * total weight))
#pragma once

#include <gossipod/export.h>
#include <gossipod/members.h>
#include <gossipod/serf_members.h>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace gossipod::inline v0 {

class GOSSIPOD_EXPORT Rendezvous {
 public:
  // Returns a member's relative share of the keys, or 0 to exclude it. It must depend only on name
  // and metadata, which all members agree on. Weights are capped at weight_max. Lookup time is
  // proportional to the total weight.
  using Weigh = std::function<std::uint32_t(const MemberEntry&)>;
  static constexpr std::uint32_t weight_max = 1'000;
  static constexpr std::uint32_t slack_max = 1'000;

  // Without `weigh`, all members have the same weight.
  explicit Rendezvous(Members members, const Weigh& weigh = nullptr);

  // For Serf::members(), of which only the alive members take part. `weigh` may take a MemberEntry
  // or a serf::Member, which has the tags.
  template <std::same_as<serf::Member> M>
  explicit Rendezvous(const std::vector<M>& members) : Rendezvous{serf::members_of(members)} {}
  template <std::same_as<serf::Member> M, class W>
  Rendezvous(const std::vector<M>& members, W weigh)
      : Rendezvous{serf::members_of(members), by_entry(std::move(weigh))} {}

  // Returns the owner of a key, or null if no member takes part.
  [[nodiscard]] const MemberEntry* owner(std::string_view key) const GOSSIPOD_BORROWS;

  // Returns the owner followed by its successors, for replication: at most `count` members.
  [[nodiscard]] std::vector<const MemberEntry*> owners(std::string_view key,
                                                       std::size_t count) const GOSSIPOD_BORROWS;

  // Returns the owner of each partition, or nulls if no member takes part. No member gets more than
  // its fair share plus `slack` percent, rounded up. More slack moves fewer partitions when
  // membership changes. Keep `count` constant, and at least twenty times the number of members.
  [[nodiscard]] std::vector<const MemberEntry*> partitions(
      std::uint32_t count, std::uint32_t slack = 25) const GOSSIPOD_BORROWS;

  // Returns the score of one place of a member for a key, as specified above.
  [[nodiscard]] static std::uint64_t score(std::string_view member, std::string_view key,
                                           std::uint32_t place = 0);

 private:
  template <class W>
  static Weigh by_entry(W weigh) {
    if constexpr (std::invocable<W&, const serf::Member&>) {
      return [weigh = std::move(weigh)](const MemberEntry& entry) mutable {
        const serf::Member member{std::string{entry.name()}, entry.endpoint(),
                                  serf::tags_of(entry.metadata()), serf::Status::alive,
                                  entry.versions()};
        return static_cast<std::uint32_t>(weigh(member));
      };
    } else {
      return weigh;
    }
  }

  struct Candidate {
    const MemberEntry* member;
    std::uint32_t weight;
  };
  struct Place {
    std::uint64_t hash;
    std::size_t candidate;
  };
  struct Scored {
    std::uint64_t score;
    std::size_t candidate;
  };
  [[nodiscard]] bool precedes(const Scored& a, const Scored& b) const;
  [[nodiscard]] std::size_t first(const std::vector<Place>& places, std::uint64_t key) const;

  Members members_;
  std::vector<Candidate> candidates_;
  std::vector<Place> places_;
};

}  // namespace gossipod::inline v0
