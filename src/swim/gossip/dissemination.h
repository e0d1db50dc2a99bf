// Dissemination: which claims and user broadcasts ride on the next packet (SWIM 4.1).
//
// What we say of ourselves goes before everything: whoever pings a suspect finds its answer in the
// ack, however much else there is to tell. Of the room of a packet a quarter is the users', if they
// have something to say, and the rest the claims': so neither starves the other, however much comes
// of either. What one leaves, the other takes.
//
// Told least often first; among those the longest, which packs tightest; among those the newest.
// Each is told so many times, then it is done. Of a member there is one claim, the newest.
// memberlist: TransmitLimitedQueue (but ids are never used again).
//
// Who knows something is passed over: whoever told it to us, and whom we have told. So it may be
// done earlier: see finish_what_all_know().
//
// A claim is kept as a reference and encoded when it is told: 48 bytes each, whatever its length.
// Without gossip (Level::basic) nothing rides along: each thing is told to each member once, in a
// packet of its own, one thing after another: see DirectGossip.
//
// Threads: none. Allocates: when something is queued; what a burst took is given back.
#pragma once

#include <gossipod/config.h>
#include <gossipod/swim/delegate.h>
#include <gossipod/swim/identity.h>
#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "swim/common/trace.h"
#include "swim/gossip/user_queue.h"
#include "swim/members/member_table.h"
#include "wire/packet_builder.h"

namespace gossipod::swim {

class Dissemination {
 public:
  enum class Kind : std::uint8_t { alive, suspect, dead, user };
  enum class Rank : std::uint8_t { own, claim, user };
  struct Item {
    std::uint64_t id = 0;     // grows, never used again
    std::uint64_t knows = 0;  // who does: see bit_of
    IdentityRef ref{};        // alive: who it is; suspect, dead: who says so
    std::uint32_t about = no_slot;
    Incarnation incarnation{};
    std::uint32_t user = no_slot;  // slot in the UserQueue
    std::uint16_t length = 0;
    std::uint8_t told = 0;
    Kind kind = Kind::alive;
    Rank rank = Rank::claim;
    bool first = false;        // alive: of a member that is new to us as well
    bool awaited = false;      // by an operation, now or earlier
    bool hashed = false;       // there are more members than bits
    std::uint8_t removed = 0;  // see wire::Dead
  };

  explicit Dissemination(MemberTable& table, Level level = Level::suspicion)
      : table_{table}, direct_{level == Level::basic} {}

  // Newest claim about a member; replaces the older one, whose operation is over by that.
  // Alive: what the table says of it; `first` (for traces only): nobody has said so before.
  void tell_alive(MemberIndex about, OperationId operation = 0, bool first = false);
  void tell_accusation(MemberIndex about, MemberState state, const IdentityRef& from,
                       OperationId operation = 0);  // suspect or dead, at the table's incarnation
  void tell_of_ourselves(MemberIndex self, OperationId operation = 0, bool first = false);
  // Queues a leave marked as unchecked, although the table does not list the member as left.
  void forward_leave(MemberIndex about, Incarnation incarnation);
  // Ours, or what somebody else says of us; nobody: a goodbye.
  void tell_farewell(MemberIndex self, OperationId operation, const IdentityRef& from = {});
  // Something of the user's. Nothing: too much is waiting, or too many.
  // With a number it is a broadcast that others pass on (see wire::Nack::broadcast); without, for
  // those who hear it from us.
  struct Ticket {  // for asking about it later
    std::uint32_t slot = no_slot;
    std::uint64_t id = 0;
  };
  std::optional<Ticket> tell_user(Bytes payload, std::size_t bytes_max, std::int64_t broadcast = 0,
                                  std::uint8_t told = 0, const Provenance& provenance = {});
  // Nobody will be given that broadcast who misses it now: so it is told more often. False: it is
  // not queued any more.
  bool tell_more_often(const Ticket& ticket);
  // Drops the broadcasts of that origin that were queued with `first` or after it.
  void withdraw_broadcasts(std::string_view origin_name, const Ticket& first);
  // A member has missed that broadcast. True: it will hear it with what is queued.
  [[nodiscard]] bool tells_who_missed(const Ticket& ticket, std::optional<MemberIndex> member);
  // Somebody sent us that broadcast, and so knows it.
  void on_heard(const Ticket& ticket, const Endpoint& from);
  [[nodiscard]] Ticket ticket_of(MemberIndex about) const {
    const std::uint32_t slot = table_[about].told;
    return {slot, slot == no_slot ? 0 : items_[slot].id};
  }
  void forget(MemberIndex about);
  // Something is told of the member that nobody had said before, and no operation waits for it.
  [[nodiscard]] bool tells_of_newcomer(MemberIndex about) const {
    const std::uint32_t slot = table_[about].told;
    return slot != no_slot && items_[slot].first && !items_[slot].awaited;
  }
  // Another operation waits for what is being told about the member; false: nothing is.
  bool wait_for(MemberIndex about, OperationId operation);
  // How often the update about the member has been sent, or nullopt if none is queued.
  [[nodiscard]] std::optional<std::uint32_t> transmissions(MemberIndex about) const {
    const std::uint32_t slot = table_[about].told;
    return slot == no_slot ? std::nullopt : std::optional<std::uint32_t>{items_[slot].told};
  }

  // Who waits for what is told about the member need not wait longer.
  void release(MemberIndex about);

  // Adds to the packet what fits and is due; `limit`: how often each is told in all. A delegate has
  // its own broadcasts, which share the users' room. What is told is traced, if somebody gives a
  // trace.
  void take(wire::PacketBuilder& packet, std::uint32_t limit, Delegate* delegate = nullptr,
            const PacketTrace* trace = nullptr, const Listener& to = {});

  // Somebody said this too, and so knows it. With a limit that is one telling less for us; but not
  // of a farewell, nor of what an operation waits for.
  void on_heard(const Endpoint& from, const wire::Alive& claim, std::uint32_t limit);
  void on_heard(const Endpoint& from, const wire::Suspect& claim, std::uint32_t limit);
  void on_heard(const Endpoint& from, const wire::Dead& claim, std::uint32_t limit);
  // Whether there is something that the member may not know. Of a long queue hardly anybody knows
  // all, so that is only looked at `closely`.
  [[nodiscard]] bool lacks_something(MemberIndex member, bool closely = false) const;
  // Nobody lacks anything, as far as packets are not lost: all is done, if what is lost is mended
  // soon. Else it goes round again, until it was told often enough; so does a farewell, for we will
  // not be there to repeat it.
  void finish_what_all_know(bool repairs_quickly);
  // Something has been queued since this was last asked.
  [[nodiscard]] bool take_fresh() { return std::exchange(fresh_, false); }
  // What was queued last is about life and death: it goes first, where much happens.
  // `times`: in so many packets to some others, soon one after another.
  void hurry(std::uint32_t times) { urgent_ = std::max(urgent_, times); }
  [[nodiscard]] std::uint32_t take_urgent() { return std::exchange(urgent_, 0u); }

  // Drops what is longer than a whole packet: it could never be told, and would wait for good.
  void drop_longer_than(std::size_t packet_bytes);
  // How many were dropped so since this was last asked.
  [[nodiscard]] std::size_t take_dropped() { return std::exchange(dropped_, 0); }

  bool add_to(wire::PacketBuilder& packet, const Item& item, const PacketTrace* trace,
              const Listener& to = {});
  // For DirectGossip. Null if nothing is queued.
  [[nodiscard]] const Item* oldest() const {
    return waiting_.empty() ? nullptr : &items_[waiting_.front()];
  }
  void finish_oldest(bool dropped);

  [[nodiscard]] OutgoingNames& names() { return users_.names(); }
  [[nodiscard]] bool empty() const { return size() == 0; }
  [[nodiscard]] std::size_t size() const { return items_.size(); }
  [[nodiscard]] std::size_t users() const { return users_.size(); }
  // Operations whose claim has been told often enough or was replaced; cleared by the caller.
  [[nodiscard]] std::vector<OperationId>& finished() { return finished_; }

 private:
  using Tier = std::vector<std::uint32_t>;  // slots of items told equally often, in order
  using Tiers = std::vector<Tier>;

  static constexpr std::size_t users_share = 4;  // one part in so many

  void queue_alive(MemberIndex about, Rank rank, OperationId operation, bool first);
  void queue_accusation(MemberIndex about, Kind kind, Rank rank, const IdentityRef& from,
                        OperationId operation, std::optional<Incarnation> unchecked = {});
  std::uint32_t queue(Item item, OperationId operation);
  void finish(std::uint32_t slot);  // already out of its tier
  [[nodiscard]] std::uint32_t limit_of(const Item& item, std::uint32_t claims_limit,
                                       const Listener& to) const;
  // Few find out themselves that somebody is dead: the others wait for their word. So of all deaths
  // one in a hundred may miss somebody. 0: what is heard does not count.
  [[nodiscard]] static std::uint32_t deaths_limit(std::uint32_t claims_limit) {
    return claims_limit == 0 ? 0 : claims_limit + 8;
  }
  Tier& tier_of(const Item& item);
  std::size_t take_from(Rank rank, wire::PacketBuilder& packet, std::size_t bytes_max,
                        const PacketTrace* trace, const Listener& to);
  [[nodiscard]] bool before(std::uint32_t a, std::uint32_t b) const;
  // The member's among those who know the item. Among many members several share one: others than
  // at the next node, so that whom we pass over by mistake somebody else does not.
  [[nodiscard]] std::uint64_t bit_of(MemberIndex member, const Item& item) const;
  [[nodiscard]] std::uint32_t find_queued(Kind kind, std::string_view member,
                                          Incarnation incarnation) const;  // or no_slot
  void note_knowing(std::uint32_t slot, const Endpoint& who, std::uint32_t limit);
  [[nodiscard]] bool is_farewell(const Item& item) const {
    return item.kind == Kind::dead && item.rank == Rank::own;
  }
  void take_out(std::uint32_t slot);  // of its tier
  [[nodiscard]] bool is_queued(const Ticket& ticket) const {
    return ticket.id != 0 && ticket.slot < items_.all().size() &&
           items_[ticket.slot].id == ticket.id;
  }
  // After a burst, when all is told: there may be hundreds of nodes in this process.
  void give_up_memory();
  void insert(std::uint32_t slot);  // into the tier for how often it was told

  MemberTable& table_;
  Slots<Item> items_;
  UserQueue users_;
  std::vector<std::pair<std::uint32_t, OperationId>> waiters_;  // with the slots of their items
  std::array<Tiers, 3> tiers_;                                  // by rank
  Tier taken_;                                                  // scratch
  const bool direct_;
  std::vector<std::uint32_t> waiting_;  // direct_: slots of items, in the order in which they came
  std::size_t users_credit_ = 0;        // bytes that the users may take before the claims
  std::vector<OperationId> finished_;
  std::uint64_t next_id_ = 1;
  std::size_t dropped_ = 0;
  static constexpr std::size_t known_most = 64;
  std::size_t known_seen_ = 0;  // of the queue, for the packet that is being written
  bool fresh_ = false;
  std::uint32_t urgent_ = 0;
};

}  // namespace gossipod::swim
