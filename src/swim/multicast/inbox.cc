#include "swim/multicast/inbox.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "swim/multicast/gossip_number.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

// Frames in flight from all origins together. Linux's default socket buffer holds about 180.
constexpr std::uint32_t shared_window = 96;
constexpr std::uint32_t window_min = 8;
constexpr Duration origin_silence = 1500ms;  // until receivers repair each other
constexpr std::uint32_t offer_rounds = 6;
constexpr Duration give_up_after = multicast_retention + 5s;
// Gossiped copies can circulate for minutes. Frames of the origin end much sooner.
constexpr Duration session_lifetime = 30min;
constexpr Duration crowded_session_lifetime = 2 * multicast_retention;
// For a session whose origin is gone.
constexpr Duration orphan_repair_interval = 1s;
constexpr Duration orphan_notice_interval_max = 2min;
constexpr Duration orphan_notice_period = session_lifetime / 2;
constexpr Duration inbox_review_interval = 50ms;

}  // namespace

Inbox::Origin* Inbox::find_or_add(TimePoint now, const wire::DataFrame& frame) {
  if (const auto found = origins_.find(frame.session); found != origins_.end()) {
    return &found->second;
  }
  if (origins_.size() >= limits::multicast_sessions_spare + 2 * table_.size()) return nullptr;
  const MessageIndex start = ran_before_loss(now, frame) ? frame.base : frame.floor;
  Origin& origin = origins_.try_emplace(frame.session, start, bytes_).first->second;
  identify(origin, frame.origin);
  origin.heard_at = now;
  if (frame.from_peer) origin.assumed_start = start;
  return &origin;
}

// Messages that were lost before this process started were not meant for it.
bool Inbox::ran_before_loss(TimePoint now, const wire::DataFrame& frame) const {
  return now - context_.started >= std::chrono::milliseconds{frame.lost_age_ms};
}

void Inbox::skip_lost(TimePoint now, Origin& origin, const wire::DataFrame& frame) {
  std::uint64_t before_start = 0;
  if (frame.base < origin.assumed_start && ran_before_loss(now, frame)) {
    before_start = std::exchange(origin.assumed_start, frame.base) - frame.base;
  }
  report_missed(now, origin, before_start + origin.messages.skip_to(frame.floor));
}

void Inbox::identify(Origin& origin, const Endpoint& endpoint) {
  origin.endpoint = endpoint;
  if (!origin.member) {
    const auto member = table_.find(endpoint);
    if (member && !is_gone(table_[*member].state)) origin.member = table_[*member].identity;
  }
  origin.orphaned = is_absent(origin);
}

// By name, because another member may have taken the address.
bool Inbox::is_absent(const Origin& origin) const {
  const auto member = origin.member ? table_.find(origin.member->name()) : std::nullopt;
  return !member || is_gone(table_[*member].state);
}

void Inbox::watch() {
  if (std::exchange(epoch_, table_.epoch()) == table_.epoch()) return;
  for (auto& [session, origin] : origins_) {
    origin.orphaned = origin.orphaned || is_absent(origin);
  }
}

void Inbox::on_data(TimePoint now, const Arrival& arrival, const wire::DataFrame& frame) {
  const bool from_member = table_.find(arrival.from).has_value();
  if (!from_member && (frame.from_peer || context_.config.answer_members_only)) {
    return context_.drop(now, Counter::drop_stranger, arrival.from);
  }
  Origin* const origin = find_or_add(now, frame);
  if (origin == nullptr) return context_.drop_overload(now);
  ReceivedSession& messages = origin->messages;
  if (!frame.from_peer) {
    identify(*origin, frame.origin);
    count_sender(now, *origin);
    origin->origin_heard_at = now;
    origin->orphan_offer_at = now + 2 * orphan_repair_interval;
    skip_lost(now, *origin, frame);
  } else if (frame.floor > frame.base && origin->origin_heard_at < now - origin_silence) {
    skip_lost(now, *origin, frame);
  }
  bool new_gap = messages.expect(frame.sent);
  bool progressed = false;
  wire::MessagePieces pieces{frame};
  while (const auto piece = pieces.next()) {
    const MessageIndex end = messages.end();
    const bool completed = add(now, std::min(arrival.at, now), frame.session, *origin, *piece);
    progressed = progressed || completed;
    new_gap = new_gap || (!completed && messages.end() > end);
  }

  if (!frame.from_peer) {
    messages.set_stable(frame.stable);
    on_news(now, *origin, origin_silence);
    if (frame.wants_ack || new_gap) acknowledge(now, arrival.from, frame, *origin);
    return;
  }
  if (progressed || new_gap) on_news(now, *origin, context_.config.gossip_interval);
  // Without progress, the same request would get the same response again.
  const bool asks = frame.wants_ack && (frame.pieces.empty() || progressed);
  if (asks && messages.has_gaps()) {
    acknowledge(now, arrival.from, frame, *origin);
  } else if (asks && messages.first_stored(frame.sent) < messages.end()) {
    peers_.offer_to(now, arrival.from, origin->subject(frame.session));
  }
}

bool Inbox::add(TimePoint now, TimePoint arrived, std::uint64_t session, Origin& origin,
                const wire::MessagePiece& piece) {
  using Outcome = ReceivedSession::Outcome;
  const auto [outcome, message] = origin.messages.add(arrived, piece);
  if (outcome == Outcome::duplicate) context_.reporter.count(Counter::broadcasts_repeated);
  if (outcome == Outcome::refused) context_.drop_overload(now);
  if (outcome != Outcome::complete) return false;
  // An earlier process of this member may have received what is older than this one.
  const bool wanted = message->content != wire::Content::expired && now < message->deadline &&
                      message->accepted >= context_.started;
  if (wanted) {
    receiver_.on_multicast(now, origin.endpoint, GossipNumber::of(session, piece.index), *message);
  }
  return true;
}

void Inbox::on_news(TimePoint now, Origin& origin, Duration offer_delay) {
  origin.heard_at = now;
  origin.offers_left = offer_rounds;
  origin.offer_at = origin.messages.is_settled() ? never : now + offer_delay;
  review_at_ = std::min(review_at_, origin.offer_at);
}

bool Inbox::on_gossip(TimePoint now, std::int64_t number, Bytes payload) {
  const GossipNumber parsed = GossipNumber::parse(number);
  const auto found = origins_.lower_bound(parsed.session_prefix << GossipNumber::session_shift);
  if (found == origins_.end() ||
      found->first >> GossipNumber::session_shift != parsed.session_prefix) {
    return false;
  }
  Origin& origin = found->second;
  const wire::MessagePiece piece{.index = parsed.index(origin.messages.next()),
                                 .size = static_cast<std::uint32_t>(payload.size()),
                                 .bytes = payload};
  if (add(now, now, found->first, origin, piece)) on_news(now, origin, origin_silence);
  return true;
}

void Inbox::on_peer_ack(TimePoint now, const Endpoint& from, const wire::AckFrame& ack) {
  const auto found = origins_.find(ack.session);
  if (found == origins_.end() || !table_.find(from)) {
    return context_.reporter.count(Counter::drop_unexpected);
  }
  peers_.repair(now, from, found->second.subject(ack.session), ack);
}

void Inbox::acknowledge(TimePoint now, const Endpoint& from, const wire::DataFrame& frame,
                        const Origin& origin) {
  const std::uint32_t senders = std::max({senders_, senders_before_, 2U});
  wire::AckFrame ack{
      .relayed = frame.relayed,
      .session = frame.session,
      .token = frame.from_peer ? 0 : frame.token,
      .serial = frame.serial,
      .time_ms = frame.time_ms,
      .window = static_cast<std::uint8_t>(std::max(shared_window / senders, window_min))};
  origin.messages.describe(ack);
  frames_.add(now, from, frame.relayed ? std::optional{frame.origin} : std::nullopt,
              [&](wire::FrameWriter& out) { out.write(ack); });
}

void Inbox::count_sender(TimePoint now, Origin& origin) {
  if (now - period_began_ >= 1s) {
    senders_before_ = now - period_began_ < 2s ? senders_ : 0;
    senders_ = 0;
    period_began_ = now;
    ++period_;
  }
  if (std::exchange(origin.counted_in, period_) != period_) ++senders_;
}

void Inbox::report_missed(TimePoint now, const Origin& origin, std::uint64_t count) {
  if (count > 0) receiver_.on_missed(now, origin.endpoint, count);
}

// A member that was unreachable when the origin went away depends on these offers. They bring it
// the messages while those are stored, and then tell it what it has missed.
void Inbox::offer_if_orphaned(TimePoint now, std::uint64_t session, Origin& origin) {
  if (!origin.orphaned || now < origin.orphan_offer_at) return;
  const bool only_notice = origin.messages.is_settled();
  const auto freed = origin.messages.last_freed();
  if (only_notice && (!freed || now - *freed > orphan_notice_period || now < notice_from_)) return;
  peers_.offer(now, origin.subject(session));
  if (only_notice) {
    notice_from_ = now + orphan_repair_interval;
    origin.orphan_offer_at = now + std::min(now - origin.heard_at, orphan_notice_interval_max);
  } else {
    origin.orphan_offer_at = now + orphan_repair_interval;
  }
}

// Expiry needs no deadline of its own, because the node's other timers are frequent enough.
void Inbox::on_deadline(TimePoint now) {
  if (review_at_ > now && now - reviewed_at_ < 1s) return;
  reviewed_at_ = now;
  review_at_ = never;
  const bool crowded = origins_.size() >= limits::multicast_sessions_spare + table_.size();
  for (auto at = origins_.begin(); at != origins_.end();) {
    Origin& origin = at->second;
    ReceivedSession& messages = origin.messages;
    const Duration silence = now - origin.heard_at;
    if (origin.offer_at <= now) {
      peers_.offer(now, origin.subject(at->first));
      const bool again = --origin.offers_left > 0;
      // The rounds slow down, so that they outlast a short outage.
      const auto rounds = static_cast<Duration::rep>(offer_rounds - origin.offers_left);
      origin.offer_at = again ? now + rounds * context_.config.gossip_interval : never;
    }
    if (origin.offer_at == never) offer_if_orphaned(now, at->first, origin);
    if (silence >= give_up_after && origin.offer_at == never && !messages.is_settled()) {
      report_missed(now, origin, messages.skip_to(messages.end()));
      messages.discard();
    }
    if (origin.offer_at != never) {
      review_at_ = std::min(review_at_, std::max(origin.offer_at, now + inbox_review_interval));
    }
    const bool expired = silence >= (crowded ? crowded_session_lifetime : session_lifetime);
    at = expired ? origins_.erase(at) : std::next(at);
  }
}

}  // namespace gossipod::swim
