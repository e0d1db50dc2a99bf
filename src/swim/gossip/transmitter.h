// Transmitter: what leaves as datagrams. The other parts leave intentions here (ping this one,
// answer that one); nothing is encoded before the packet is asked for, so that it carries the
// freshest gossip.
//
// Threads: none. Allocates: when queues grow; they keep their memory.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <optional>
#include <vector>

#include "swim/common/multicast_support.h"
#include "swim/gossip/direct_gossip.h"
#include "swim/gossip/dissemination.h"
#include "swim/gossip/gossip_schedule.h"
#include "swim/gossip/piggyback.h"
#include "swim/gossip/recent_broadcasts.h"
#include "swim/health/observations.h"
#include "swim/members/comparison.h"
#include "swim/members/node_view.h"

namespace gossipod::swim {

struct Intention {
  enum class Kind : std::uint8_t {
    ping,           // piggybacks; to a suspect with `buddy`: the suspicion instead of gossip
    plain_ping,     // to a non-member: no gossip and no sender; `subject` may be empty
    indirect_ping,  // to `to`, about `subject`
    ack,            // of a ping to us
    relayed_ack,    // of a ping we sent for somebody else
    nack,
    difference,  // to `peer`, whose answer showed that it believes otherwise
    user,
    padding,  // a datagram that every receiver ignores
  };
  Kind kind = Kind::ping;
  Endpoint to;
  IdentityRef peer{};  // whom `to` belongs to, if known
  // ping: who we think it is; indirect ping: whom to ping; ack: the sender, if it is listed as left
  IdentityRef subject{};
  SequenceNumber sequence{};
  Incarnation incarnation{};  // ping with buddy: at which it is suspected
  bool buddy = false;
  bool nack = false;             // indirect ping: the receiver understands nacks
  bool refusal = false;          // indirect ping: and is to ask by stream as well
  bool relayed = false;          // ping: for somebody else; a suspect is told so all the same
  bool with_address = false;     // ping: it always includes this node's address
  bool may_combine = false;      // see Transmit; a ping then carries no gossip
  std::uint8_t uptime = 0;       // as in the ping; in an ack, as in the ping that it answers
  std::uint8_t refused = 0;      // nack: see wire::Nack
  std::uint8_t state_match = 0;  // ack: see wire::Ack
  std::uint8_t support = 0;      // relayed ack: wire::Ack::multicast
  std::optional<std::uint32_t> digest{};  // theirs: of whom we answer, if it has one
  RecentBroadcasts::Difference missed{};  // of broadcasts, by them or by us
  std::vector<std::uint8_t> payload{};    // user
  IdentityRef leave_by{};                 // ping: see ProbePlan
  std::uint64_t session = 0;              // likewise
};

struct TransmitterParts : NodeView {
  Dissemination& dissemination_;
  const Comparison& comparison_;
  RecentBroadcasts& broadcasts_;
  Piggyback& piggyback_;
  const Observations& observed_;
  GossipSchedule& schedule_;
  DirectGossip& direct_;
};

class Transmitter : private TransmitterParts {
 public:
  explicit Transmitter(const TransmitterParts& parts) : TransmitterParts{parts} {}

  void begin();
  // Counted and dropped if we owe too much already.
  void queue(TimePoint now, Intention intention);

  [[nodiscard]] std::optional<Transmit> poll(TimePoint now, MutableBytes out);
  [[nodiscard]] SequenceNumber next_sequence() { return SequenceNumber{next_sequence_++}; }

 private:
  // A ping of our own, and the acks of as many pings as may come in one turn where nothing happens.
  static constexpr std::size_t owed_when_idle = 4;

  template <class M>
  [[nodiscard]] M asked_by_us(M message, const Intention& intention) const;
  // The number at which a suspect is to hear with its ping that it is one.
  [[nodiscard]] std::optional<Incarnation> accused_at(const Intention& intention) const;
  std::optional<Transmit> write_next(TimePoint now, MutableBytes out);
  Transmit write(TimePoint now, const Intention& intention, MutableBytes out);
  bool fits_unit(std::size_t datagram_bytes);
  [[nodiscard]] std::size_t write_padding(MutableBytes out) const;
  std::optional<Transmit> write_gossip(TimePoint now, MutableBytes out);
  Transmit finish_for(MemberIndex member, wire::PacketBuilder& packet);
  // With what we believe and have heard, if that fits.
  void add_ping(TimePoint now, wire::PacketBuilder& packet, const Intention& intention);
  void add_ack(TimePoint now, wire::PacketBuilder& packet, const Intention& intention);
  // False: it does not fit.
  template <class M>
  bool add(TimePoint now, wire::PacketBuilder& packet, const M& message, const Endpoint& to);

  Fifo<Intention> intentions_;
  std::optional<Intention> polled_;  // keeps alive what the last Transmit borrows
  std::size_t user_bytes_ = 0;
  std::size_t unit_bytes_ = 0;  // see fits_unit()
  std::uint32_t next_sequence_ = 0;
};

}  // namespace gossipod::swim
