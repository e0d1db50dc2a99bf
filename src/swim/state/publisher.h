// Publisher: tells each member directly of this node's newest stamp, until it acknowledges it. The
// datagram has the changes since that member's last ack if they fit, and otherwise only a notice,
// which makes the member pull. Nothing is queued per write, so frequent writes are combined.
//
// A new member gets the same datagram, which also finds out whether it has replicated state.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/swim/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "swim/context.h"
#include "swim/detector/probes.h"
#include "swim/multicast/burst_pacer.h"
#include "swim/multicast/byte_budget.h"
#include "swim/state/replicas.h"

namespace gossipod::swim {

class Publisher {
 public:
  Publisher(Context& context, const MemberTable& table, Replicas& replicas, const Probes& probes)
      : context_{context}, table_{table}, replicas_{replicas}, probes_{probes} {}

  // The member is new, or has just shown that it has replicated state.
  void greet(MemberIndex member);
  void on_ack(MemberIndex member, Stamp stamp);
  // The member has sent an update.
  void owe_ack(MemberIndex member);
  // Starts a round if one is due. Call after each input.
  void settle(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;
  [[nodiscard]] std::optional<Transmit> poll(TimePoint now, MutableBytes out);

 private:
  struct Reader {
    Stamp acked{};
    Stamp sent{};
    TimePoint retry_at{};
    std::uint8_t tries = 0;  // transmissions of `sent`
    bool owed_ack = false;
  };
  // The frame that was encoded last, which most readers of a round share.
  struct Encoded {
    Stamp stamp{}, acked{}, sent{};
    LargeBytes bytes{};
    bool is_notice = false;
  };

  void start_round(TimePoint now);
  [[nodiscard]] bool is_behind(MemberIndex member) const;
  [[nodiscard]] Duration ack_timeout() const;
  void encode_update(const Reader& reader, std::size_t room);
  [[nodiscard]] std::optional<Transmit> write_update(TimePoint now, MemberIndex member,
                                                     MutableBytes out);
  [[nodiscard]] std::optional<Transmit> write(TimePoint now, MemberIndex member, Bytes frame,
                                              MutableBytes out);

  Context& context_;
  const MemberTable& table_;
  Replicas& replicas_;
  const Probes& probes_;
  std::vector<Reader> readers_;  // by member
  Fifo<MemberIndex> acks_;
  Fifo<MemberIndex> round_;
  Encoded encoded_;
  Stamp published_{};  // at the start of the last round
  bool greets_ = false;
  TimePoint retry_at_ = never;  // the earliest of all readers
  TimePoint round_at_ = never;  // when the next round starts
  TimePoint last_round_ = TimePoint::min();
  ByteBudget budget_{limits::state_updates_per_second_max, std::chrono::seconds{1}};  // in packets
  BurstPacer pacer_;
  IdentityRef polled_;  // keeps alive the name that the last Transmit borrows
};

}  // namespace gossipod::swim
