#include "swim/departure.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <utility>

namespace gossipod::swim {
namespace {

constexpr Duration departure_round = std::chrono::milliseconds{100};
constexpr std::size_t announcements_min = 3;  // per round
constexpr std::size_t announcements_max = 64;
constexpr std::size_t final_announcements_max = 512;
constexpr std::size_t rounds_per_pass = 8;      // until every member has been tried
constexpr std::uint32_t udp_check_rounds = 10;  // with one ping each
constexpr std::size_t udp_checks_max = 16;      // at a time
// Even a member that has long been unreachable gets that much time.
constexpr Duration departure_wait_min = std::chrono::seconds{limits::multicast_stall_seconds};
// After an outage of this node, until the members that it has declared dead have sent an ack.
constexpr Duration return_wait = std::chrono::seconds{3};

constexpr const char* leave_unacknowledged =
    "no member has acknowledged the leave; this node may be cut off";

std::string messages_unacknowledged(const std::vector<Outbox::Laggard>& laggards) {
  const Outbox::Laggard& first = laggards.front();
  std::string detail = "member " + std::string{first.who->name()} + " has not acknowledged " +
                       std::to_string(first.messages) +
                       (first.messages == 1 ? " message" : " messages");
  if (laggards.size() > 1) {
    detail += "; " + std::to_string(laggards.size()) + " members may lack messages";
  }
  return detail;
}

}  // namespace

Departure::Departure(const DepartureParts& parts, IdentityRef by)
    : DepartureParts{parts},
      by_{std::move(by)},
      next_slot_{context_.rng.below(static_cast<std::uint32_t>(table_.slots()))} {}

void Departure::begin(TimePoint now, OperationId operation) {
  if (operations_.empty()) broadcasts_.begin_draining(now + leave_sending_grace);
  operations_.push_back(operation);
  context_.departing = true;
  had_members_ = table_.live() > 0;
  began_ = round_at_ = now;
  first_began_ = std::min(first_began_, now);
  rounds_ = 0;
  without_udp_.clear();
}

void Departure::settle(TimePoint now) {
  if (operations_.empty()) return;
  const bool alone = table_.live() == 0;
  // Members that leave at the same time may still wait for this node's leave.
  const bool unsent = dissemination_.transmissions(context_.self) == 0U;
  const bool announced =
      alone ? !had_members_ || !unsent || is_gossiped(now) : acknowledged_ && is_gossiped(now);
  if (announced && take_turn_to_check(now)) {
    const bool cut_off = alone && may_be_cut_off();
    was_cut_off_ = was_cut_off_ || cut_off;
    const bool unheard = was_cut_off_ && !acknowledged_;
    const std::vector<Outbox::Laggard> behind = laggards(now);
    if (!unheard && behind.empty()) return finish(now, true);
    obstacle_ = unheard ? leave_unacknowledged : messages_unacknowledged(behind);
    if (unheard || cut_off) return finish(now, false);
  }
  if (round_at_ <= now) run_round(now);
}

// Looking for laggards costs O(members), which is too much for each packet.
bool Departure::take_turn_to_check(TimePoint now) {
  if (now <= checked_at_ && now < round_at_) return false;
  checked_at_ = now + static_cast<Duration::rep>(table_.size()) * std::chrono::microseconds{1};
  return true;
}

void Departure::run_round(TimePoint now) {
  round_at_ = now + departure_round;
  ++rounds_;
  const std::vector<Outbox::Laggard> behind = laggards(now);
  obstacle_.clear();
  TimePoint give_up_at = never;
  if (!acknowledged_ || may_be_cut_off()) announce(now);
  if (rounds_ > 1 && !context_.gossips() && !is_gossiped(now)) gossip_by_pings(now);
  if (!acknowledged_) {
    obstacle_ = leave_unacknowledged;
    give_up_at = began_ + multicast_retention;
  }
  if (!behind.empty()) {
    obstacle_ = messages_unacknowledged(behind);
    const TimePoint progress_at =
        std::ranges::max(behind, {}, &Outbox::Laggard::progress_at).progress_at;
    give_up_at = std::max(progress_at + multicast_retention, began_ + departure_wait_min);
  }
  if (now >= give_up_at) return finish(now, false);
  for (const Outbox::Laggard& one : behind) {
    const auto member = table_.find(one.who->name());
    if (member && one.progress_at <= began_) check(now, *member);
  }
  if (rounds_ % udp_check_rounds == 2) check_udp(now, behind);
}

void Departure::announce(TimePoint now) {
  const std::size_t count =
      std::clamp(table_.live() / rounds_per_pass, announcements_min, announcements_max);
  for (const MemberIndex member : next_live_members(count)) {
    announce_to(now, table_[member].identity);
    check(now, member);
  }
}

// Without a gossip timer only pings carry the leave, and the regular ones are too rare.
void Departure::gossip_by_pings(TimePoint now) {
  for (const MemberIndex member : next_live_members(announcements_min)) {
    probes_.start(now, *this, table_[member].identity,
                  {.valid_for = 4 * context_.config.ack_timeout});
  }
}

// All members that have heard of this leave may exit before they forward it. The more of them go,
// the more announcements it takes to reach one that stays.
void Departure::announce_if_others_leave(TimePoint now) {
  std::size_t count = 0;
  for (const MemberIndex member : table_.order()) {
    if (member == context_.self || !is_gone(table_[member].state)) continue;
    if (table_[member].changed + departure_round >= first_began_) count += announcements_max;
  }
  for (const MemberIndex member : next_live_members(std::min(count, final_announcements_max))) {
    announce_to(now, table_[member].identity);
  }
}

void Departure::announce_to(TimePoint now, const IdentityRef& member) {
  const Duration wait = 4 * context_.config.ack_timeout + observed_.round_trip_to(member->name());
  probes_.start(now, *this, member, {.valid_for = wait, .leave_by = by_});
}

// A member that has crashed must not delay the leave until its regular probe. So those that have
// not responded in the first round are checked once.
void Departure::check(TimePoint now, MemberIndex member) {
  const bool wanted =
      rounds_ == 2 && context_.config.private_checks && table_[member].state == MemberState::alive;
  if (wanted && detector_.room() > 0) {
    detector_.check(now, member, Detector::Trigger::silence);
  }
}

// A member that has joined after the last message is owed only a `missed` event. If it has no UDP
// it cannot get that, which must not fail the leave.
void Departure::check_udp(TimePoint now, const std::vector<Outbox::Laggard>& behind) {
  std::size_t started = 0;
  for (const Outbox::Laggard& one : behind) {
    if (!one.joined_later || ++started > udp_checks_max) continue;
    probes_.start(now, *this, one.who,
                  {.timeout = udp_check_rounds * departure_round,
                   .helpers_after = Duration{0},
                   .stream = true,
                   .awaits_datagram = true,
                   .repeat_after = departure_round,
                   .repeat_max = departure_round});
  }
}

void Departure::on_ack(TimePoint /*now*/, const Probe& probe, TimePoint /*arrived*/,
                       Bytes /*payload*/) {
  if (probe.plan.leave_by) acknowledged_ = true;
}

void Departure::on_timeout(TimePoint /*now*/, const Probe& probe) {
  if (probe.stream_acked) without_udp_.push_back(probe.target);
}

// Broadcasts for members without multicast share the packets of the leave message. A long queue of
// them can hold it back, so it gets no more time than it needs on its own.
bool Departure::is_gossiped(TimePoint now) const {
  if (!dissemination_.transmissions(context_.self)) return true;
  return context_.gossips() && now - began_ >= context_.config.gossip_interval * piggyback_.limit();
}

bool Departure::may_be_cut_off() const {
  return observed_.isolation.has_unexplained_loss() && reconnect_.lost() > 0;
}

// True if a member that was declared dead may be running, and only this node was cut off.
bool Departure::doubts_death(TimePoint now, const Row& member) const {
  if (may_be_cut_off()) return member.local || member.changed >= first_began_;
  const bool has_no_witness = member.local || table_.live() == 0;
  return has_no_witness && observed_.isolation.explained_at() > now - return_wait;
}

std::vector<Outbox::Laggard> Departure::laggards(TimePoint now) const {
  Outbox* const outbox = broadcasts_.outbox();
  if (outbox == nullptr) return {};
  std::vector<Outbox::Laggard> behind = outbox->laggards(now, began_);
  std::erase_if(behind, [&](const Outbox::Laggard& one) {
    const auto member = table_.find(one.who->name());
    if (!member) return true;
    const Row& row = table_[*member];
    if (row.state == MemberState::left) return true;
    if (row.state == MemberState::dead && !one.responds && !doubts_death(now, row)) return true;
    return one.joined_later && std::ranges::find(without_udp_, one.who) != without_udp_.end();
  });
  return behind;
}

void Departure::finish(TimePoint now, bool succeeded) {
  std::optional<Error> error;
  if (succeeded) {
    // Members that leave too get no gossip any more. A sender would wait for this node's ack, and
    // the holder of a bond would report a crash when it closes.
    for (const IdentityRef& origin : broadcasts_.waiting_origins()) announce_to(now, origin);
    for (const IdentityRef& holder : bonds_.leaving_holders()) announce_to(now, holder);
    announce_if_others_leave(now);
  } else {
    error = Error{Errc::timed_out, {}, obstacle_};
  }
  obstacle_.clear();
  round_at_ = never;
  context_.departing = false;
  broadcasts_.end_draining();
  for (const OperationId operation : std::exchange(operations_, {})) {
    context_.done(operation, error);
  }
}

}  // namespace gossipod::swim
