// Bonds: idle TCP connections to the next members in the ring (ring.h), for crash detection. When
// the peer's process ends, its kernel closes the connection within milliseconds and the member is
// checked, up to a second before the next probe would reach it.
//
// A proxy closes connections too, so a close is evidence only on a direct bond: one whose two sides
// see the same addresses and ports. A running node resets the bonds that it gives up. An open bond
// proves nothing, because it may be half-open until TCP keepalive detects that.
//
// A bond starts as a TCP ping with a flag that asks the peer to keep the connection open. A peer
// that does not support bonds responds and closes. It is then skipped for an hour in favour of the
// next member in the ring. An idle bond carries only keepalives.
//
// Threads: not thread-safe. Bounded: Config::bonds outgoing and limits::bonds_in_max incoming. This
// is a gossipod extension to SWIM.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/source.h"
#include "base/token_bucket.h"
#include "swim/detector/detector.h"
#include "swim/members/comparison.h"
#include "swim/members/node_view.h"
#include "swim/unicast/exchanges.h"

namespace gossipod::swim {

struct BondsParts : NodeView {
  Comparison& comparison_;
  Detector& detector_;
  Exchanges& exchanges_;
  const JoinPhase& phase_;
};

class Bonds final : private BondsParts, private StreamOwner {
 public:
  explicit Bonds(const BondsParts& parts) : BondsParts{parts} {}

  // Updates the bonds after membership changes. It needs no deadline, because the node runs at
  // least once per probing interval.
  void scan(TimePoint now);
  void leave();

  // --- Outgoing bonds
  // True if an outgoing bond to the member is established.
  [[nodiscard]] bool is_open(std::string_view name) const;
  [[nodiscard]] std::size_t size() const;

  // --- Incoming bonds. accept() returns wire::Ack::keep, which is 0 if a limit is reached.
  [[nodiscard]] std::uint8_t accept(StreamId stream, const Endpoint& from, const wire::Ping& ping);
  void on_accepted_end(TimePoint now, StreamId stream, const Error* why);
  // The members that have announced a leave, but have not completed it and so still hold a bond.
  [[nodiscard]] std::vector<IdentityRef> leaving_holders() const;

 private:
  static constexpr std::uint8_t keep_direct = 2;                       // wire::Ack::keep
  static constexpr Duration declined_backoff = std::chrono::hours{1};  // the peer has no bonds
  static constexpr Duration first_backoff = std::chrono::seconds{2};   // any other failure
  static constexpr Duration failed_backoff = std::chrono::minutes{1};  // repeated failures
  static constexpr Duration shortage_backoff = std::chrono::minutes{10};
  static constexpr Duration opening_gap = std::chrono::milliseconds{6};  // per member
  static constexpr std::size_t skipped_max = 256;
  static constexpr std::size_t brief_skips_max = 8;
  static constexpr int declined_max = 3;  // consecutive failures before backing off
  static constexpr TokenBucket drops_allowed{2, failed_backoff / 2};

  struct Bond {
    IdentityRef who;
    StreamId stream;
    TimePoint since;     // when it was established or attempted
    bool holds = false;  // false while it is being opened
    bool direct = false;
  };
  struct Skipped {
    IdentityRef who;
    TimePoint until;
    Duration length;
  };
  struct Accepted {
    StreamId stream;
    Source source;
    std::string holder;  // the name that the peer gave
    bool direct = false;
  };
  void on_opened(const Exchange& exchange) override;
  void on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) override;
  void on_closed(TimePoint now, const Exchange& exchange, const Error* why) override {
    end(now, exchange, why);
  }
  // `declined`: the peer has sent an ack without keeping the bond.
  void end(TimePoint now, const Exchange& exchange, const Error* why, bool declined = false);
  // Returns wire::Ping::ends for the stream, which is empty if the link does not know them.
  [[nodiscard]] std::vector<std::uint8_t> describe_ends(StreamId stream) const;
  [[nodiscard]] bool is_eligible(TimePoint now, MemberIndex member) const;
  void forget_failures_of_the_dead(TimePoint now);
  void open_next(TimePoint now);
  void on_descriptor_shortage(TimePoint now, const Error& why);
  Duration skip(TimePoint now, IdentityRef who, Duration at_least);  // returns for how long

  std::vector<Bond> bonds_;
  std::vector<Accepted> accepted_;
  std::vector<Skipped> skipped_;
  std::vector<MemberIndex> wanted_;    // scratch
  std::uint64_t seen_epoch_ = 0;       // of the table
  std::uint64_t seen_passages_ = 0;    // of the table
  std::uint32_t seen_supporters_ = 0;  // Comparison::late_supporters()
  TimePoint scan_at_{};                // earliest time of the next scan
  TimePoint again_at_ = never;         // forces a scan, as when a skip expires
  int declined_ = 0;                   // consecutive failed attempts
  TokenBucket drops_ = drops_allowed;  // limits bonds that close right after opening
  IdentityRef dropped_by_;             // the last peer that did so, until it is found dead
  bool tries_unknown_ = true;          // also try members not known to support bonds
  bool shortage_logged_ = false;
};

}  // namespace gossipod::swim
