// Bonds: idle streams to the next members in a ring (see ring.h). The kernel ends them with the
// process at their other end, within milliseconds, and then that member is checked; until somebody
// happens to ping it up to a second would pass. The end itself proves nothing, and
// neither does an open bond: it may be half-open. The link notices that by TCP keepalive.
//
// A bond begins as a ping by stream that asks to keep it; whoever knows that answers so, and
// nothing more is ever said. Others answer and hang up: they are not asked again for an hour, and
// the next member in the ring is taken instead. Idle, a bond costs only its keepalives.
//
// Threads: none. Bounded: Config::bonds, and limits::bonds_in_max for those of others. Ours: no
// paper and no peer has it.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/source.h"
#include "swim/context.h"
#include "swim/credit.h"
#include "swim/detector/detector.h"
#include "swim/members/member_table.h"
#include "swim/sync/comparison.h"
#include "swim/sync/exchanges.h"

namespace gossipod::swim {

class Bonds {
 public:
  Bonds(Context& context, MemberTable& table, Comparison& comparison, Detector& detector,
        Exchanges& exchanges)
      : context_{context},
        table_{table},
        comparison_{comparison},
        detector_{detector},
        exchanges_{exchanges} {}

  // Members may have changed: whom to hold to now. There is a turn in each probing interval, so
  // this needs no deadline of its own.
  void look(TimePoint now);
  void leave();

  // --- Ours. The member keeps the stream; or it has ended, also because it was answered only.
  void on_kept(TimePoint now, StreamId stream);
  void on_end(TimePoint now, const Exchange& exchange, const Error* why);
  // An idle stream of ours to it is there.
  [[nodiscard]] bool stands(std::string_view name) const;
  [[nodiscard]] std::size_t size() const;

  // --- Others'. False: there is no room.
  [[nodiscard]] bool accept(StreamId stream, const Endpoint& from, std::string_view holder);
  void on_accepted_end(TimePoint now, StreamId stream, const Error* why);

 private:
  static constexpr Duration declined_for = std::chrono::hours{1};  // by who knows no bonds
  static constexpr Duration failed_for = std::chrono::minutes{1};  // by anybody, or no way there
  static constexpr Duration short_for = std::chrono::minutes{10};
  static constexpr Duration opening_gap = std::chrono::milliseconds{6};  // for each member
  static constexpr std::size_t passed_over_most = 256;
  static constexpr int declined_most = 3;  // in a row; then nobody is asked for a while
  static constexpr Credit drops_allowed{2, failed_for / 2};

  struct Bond {
    IdentityRef who;
    StreamId stream;
    TimePoint since;     // it has been there, or tried
    bool holds = false;  // else it is being opened
  };
  struct PassedOver {
    IdentityRef who;
    TimePoint until;
  };
  struct Accepted {
    StreamId stream;
    Source source;
    std::string holder;  // as it says itself
  };
  [[nodiscard]] bool may_be_held(TimePoint now, MemberIndex member) const;
  void forget_failures_of_the_dead(TimePoint now);
  void open_next(TimePoint now);
  void on_short(TimePoint now, const Error& why);
  void pass_over(TimePoint now, IdentityRef who, Duration how_long);

  Context& context_;
  MemberTable& table_;
  Comparison& comparison_;
  Detector& detector_;
  Exchanges& exchanges_;
  std::vector<Bond> bonds_;
  std::vector<Accepted> accepted_;
  std::vector<PassedOver> passed_over_;
  std::vector<MemberIndex> wanted_;  // scratch
  std::uint64_t seen_epoch_ = 0;     // of the table
  std::uint64_t seen_passages_ = 0;  // the same
  TimePoint look_at_{};              // not before
  TimePoint again_at_ = never;       // somebody is no longer passed over
  int declined_ = 0;                 // so many in a row kept none
  Credit drops_ = drops_allowed;     // bonds that end as soon as they hold
  IdentityRef dropped_by_;           // the last of them, while that is unexplained
  bool asks_strangers_ = true;       // who may not know bonds
  bool told_short_ = false;
};

}  // namespace gossipod::swim
