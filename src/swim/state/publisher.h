// Publisher: sends this node's newest stamp directly to each member, until it acknowledges it. The
// datagram has the changes since that member's last ack if they fit, and otherwise only a notice,
// which makes the member pull. Each update replaces the earlier ones, so it does not wait for their
// acks, and nothing is queued per write.
//
// A new member gets the same datagram, which also finds out whether it has replicated state.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/swim/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/token_bucket.h"
#include "swim/common/burst_pacer.h"
#include "swim/health/observations.h"
#include "swim/members/node_view.h"
#include "swim/state/reader_pace.h"
#include "swim/state/replicas.h"

namespace gossipod::swim {

class Publisher : private NodeView {
 public:
  Publisher(Context& context, const Observations& observed, const MemberTable& table,
            Replicas& replicas)
      : NodeView{context, table}, observed_{observed}, replicas_{replicas} {}

  // The member is new, or has just shown that it has replicated state.
  void greet(MemberIndex member);
  // The member is reachable, so an update that was given up or waits long gets another try.
  void resume(MemberIndex member);
  void on_ack(TimePoint now, MemberIndex member, const wire::UpdateAck& ack);
  // The member has sent an update.
  void owe_ack(MemberIndex member, std::uint16_t time_ms);
  // Asks the member for the changes that this node lacks, in case they fit into a packet.
  void request_update(MemberIndex member);
  // Starts a round if one is due. Call after each input.
  void settle(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;
  [[nodiscard]] std::optional<Transmit> poll(TimePoint now, MutableBytes out);

 private:
  struct Reader {
    Stamp acked{};
    Stamp sent{};
    TimePoint sent_at{};
    TimePoint paused_until{};
    TimePoint retry_at{};      // when the last transmission counts as lost
    TimePoint silent_since{};  // the first of the unanswered transmissions
    ReaderPace pace{};
    std::uint8_t unanswered = 0;  // transmissions since its last ack
    std::uint8_t timeouts = 0;    // likewise
    bool given_up = false;
    bool sent_delta = false;  // in the last transmission
    bool sent_short = false;  // likewise
    bool owed_request = false;
    std::optional<std::uint16_t> owed_ack{};  // the time to repeat in it
  };
  // The update that was built last, which most readers of a round share.
  struct Update {
    Stamp base{};
    std::size_t room = 0;
    wire::UpdateFrame frame{};
    std::size_t bytes = 0;
  };

  void start_round(TimePoint now);
  [[nodiscard]] bool is_behind(MemberIndex member) const;
  void on_request(TimePoint now, MemberIndex member, Stamp held);
  [[nodiscard]] Duration pause_of(const Reader& reader) const {
    return paces_ ? reader.pace.pause() : Duration{0};
  }
  [[nodiscard]] bool sends_ahead(MemberIndex member) const;
  [[nodiscard]] bool keeps_up(MemberIndex member) const;
  [[nodiscard]] TimePoint due_at(MemberIndex member) const;
  [[nodiscard]] Duration ack_timeout(const Reader& reader) const;
  void build_update(Stamp base, std::size_t room);
  [[nodiscard]] std::optional<Transmit> write_ack(TimePoint now, MemberIndex member,
                                                  MutableBytes out);
  [[nodiscard]] std::optional<Transmit> write_update(TimePoint now, MemberIndex member,
                                                     MutableBytes out);
  [[nodiscard]] std::optional<Transmit> write(TimePoint now, MemberIndex member, Bytes frame,
                                              MutableBytes out);

  const Observations& observed_;
  Replicas& replicas_;
  std::vector<Reader> readers_;  // by member
  Fifo<MemberIndex> acks_;
  Fifo<MemberIndex> round_;
  Update update_;      // borrows from the local map, so it is valid only for its stamp
  Stamp published_{};  // at the start of the last round
  bool greets_ = false;
  bool paces_ = false;          // the write load is high
  TimePoint next_at_ = never;   // the earliest of all readers
  TimePoint round_at_ = never;  // when the next round starts
  TokenBucket rounds_ = TokenBucket::per_second(500, std::chrono::milliseconds{8});  // in rounds
  TokenBucket budget_ = TokenBucket::per_second(limits::state_updates_per_second_max,
                                                std::chrono::seconds{1});  // in packets
  BurstPacer pacer_;
  IdentityRef polled_;  // keeps alive the name that the last Transmit borrows
};

}  // namespace gossipod::swim
