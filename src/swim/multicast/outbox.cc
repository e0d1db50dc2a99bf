#include "swim/multicast/outbox.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

constexpr std::uint32_t unbatched_burst = 16;  // messages that are sent without any delay
constexpr std::size_t piece_bytes_typical = 8;
constexpr std::size_t header_bytes_typical = 48;
constexpr Duration stable_delay = 250ms;  // without messages, before `stable` is sent on its own
constexpr Duration relay_period = 1s;

// Both grow with the cluster, because a batch and a review each cost O(members).
Duration batch_interval(std::size_t members) {
  return std::clamp<Duration>(static_cast<Duration::rep>(members) * 100us, 5ms, 200ms);
}
Duration review_interval(std::size_t members) {
  return std::max<Duration>(static_cast<Duration::rep>(members) * 10us, 5ms);
}

}  // namespace

Outbox::Outbox(Context& context, const MemberTable& table, const Reconnect& failed)
    : context_{context},
      table_{table},
      session_{context.rng.next()},
      recipients_{context, table, failed},
      admission_{context.config.broadcast_bandwidth, 1s},
      releases_{unbatched_burst, batch_interval(0)} {}

// --- Admission and batching

Result<void> Outbox::accept(TimePoint now, StoredMessage message, bool also_gossip) {
  if (!recipients_.is_current()) review(now);
  if (!admission_.allows(now)) {
    return Error{Errc::busy, {}, "the rate exceeds broadcast_bandwidth; send less or raise it"};
  }
  const std::size_t size = message.payload.size();
  while (!window_.has_room(size) && window_.begin() < stable_) window_.drop_oldest();
  if (!window_.has_room(size)) {
    return Error{Errc::busy, {}, "members have not acknowledged the earlier messages yet"};
  }
  admission_.spend(now, (size + piece_bytes_typical) * recipients_.live());
  // Without members, the gossip queue keeps the message for the first one.
  if (also_gossip || recipients_.live() == 0) gossip_once_ = window_.end();
  window_.push(std::move(message));
  if (needs_gossip_) to_gossip_.end = window_.end();
  if (recipients_.live() == 0) stable_ = window_.end();
  accepted_at_ = now;

  batch_bytes_ += size + piece_bytes_typical;
  releases_.set_gap(batch_interval(recipients_.live()));
  const bool full =
      batch_bytes_ + size + piece_bytes_typical + header_bytes_typical > context_.packet_room;
  if (full || releases_.take(now)) {
    release(now);
  } else if (release_at_ == never) {
    release_at_ = now + batch_interval(recipients_.live());
  }
  return {};
}

void Outbox::release(TimePoint now) {
  released_ = window_.end();
  batch_bytes_ = 0;
  release_at_ = never;
  for (Recipient& recipient : recipients_.all()) queue_if_ready(recipient);
  review_by(now + stable_delay);
}

// --- Acks and timers

void Outbox::on_ack(TimePoint now, const Endpoint& from, const wire::AckFrame& ack) {
  Recipient* const recipient = ack.session == session_ ? recipients_.find(ack.token) : nullptr;
  if (recipient == nullptr) return context_.reporter.count(Counter::drop_unexpected);
  const bool changes_review = recipient->acked() <= stable_ || recipient->needs_gossip();
  recipient->on_ack(now, ack, window_);
  if (!ack.relayed) {
    recipient->relay = {};
  } else if (const auto relay = table_.find(from); relay && !recipient->relay) {
    recipient->relay = table_[*relay].identity;
    recipient->relay_until = now + relay_period;
  }
  queue_if_ready(*recipient);
  review_by(changes_review ? now : recipient->next_deadline());
}

void Outbox::watch(TimePoint now) {
  if (recipients_.is_current() || window_.empty()) return;
  review_by(now);
  if (review_at_ <= now) review(now);  // the change may itself come from a timer
}

void Outbox::on_deadline(TimePoint now) {
  if (release_at_ <= now) {
    releases_.spend(now);
    release(now);
  }
  // The node's other timers are frequent enough for expiry and for members that return.
  const bool changed = !window_.empty() || !recipients_.is_current();
  if (review_at_ <= now || (changed && now - reviewed_at_ >= 1s)) review(now);
}

void Outbox::review_by(TimePoint time) {
  review_at_ =
      std::min(review_at_, std::max(time, reviewed_at_ + review_interval(recipients_.live())));
}

// Runs the timers of all recipients, and recomputes what depends on all of them.
void Outbox::review(TimePoint now) {
  if (!recipients_.is_current()) recipients_.update(now, window_);
  reviewed_at_ = now;
  review_at_ = never;
  stable_ = window_.end();
  MessageIndex wanted_from = window_.end();
  std::optional<MessageIndex> gossip_from;
  for (Recipient& one : recipients_.all()) {
    if (!one.is_live()) {
      if (now - one.gone_since() < multicast_retention) {
        wanted_from = std::min(wanted_from, one.acked());
      }
      continue;
    }
    one.set_probably_unsupported(table_[one.row].compares == Row::Compares::no);
    if (one.on_deadline(now, window_)) choose_route(now, one);
    wanted_from = std::min(wanted_from, one.acked());
    if (one.holds_window(now)) stable_ = std::min(stable_, one.acked());
    if (one.needs_gossip()) {
      gossip_from =
          std::min(gossip_from.value_or(window_.end()), std::max(one.gossip_from, one.acked()));
    }
  }
  needs_gossip_ = gossip_from.has_value();
  if (gossip_from) to_gossip_ = {std::max(to_gossip_.begin, *gossip_from), window_.end()};

  const bool idle = now - accepted_at_ >= stable_delay;
  if (!idle) review_by(accepted_at_ + stable_delay);
  for (Recipient& one : recipients_.all()) {
    if (idle && stable_ == window_.end()) one.announce_stable(stable_);
    queue_if_ready(one);
    review_by(one.next_deadline());
  }
  drop_old_messages(now, wanted_from);
}

void Outbox::drop_old_messages(TimePoint now, MessageIndex wanted_from) {
  while (window_.begin() < stable_) {
    const bool wanted = window_.begin() >= wanted_from;
    const Duration age = now - window_[window_.begin()].accepted;
    if (age < (wanted ? multicast_retention : Recipients::join_grace)) return;
    window_.drop_oldest();
  }
}

// After repeated timeouts, attempts alternate between a random relay and the direct route.
void Outbox::choose_route(TimePoint now, Recipient& recipient) {
  if (recipient.timeouts() < 2) return;
  recipient.relay = {};
  if (recipient.timeouts() % 2 != 0) return;
  const std::vector<Recipient>& all = recipients_.all();
  constexpr std::size_t candidates_max = 256;
  const std::size_t start = context_.rng.below(static_cast<std::uint32_t>(all.size()));
  for (std::size_t step = 0; step < std::min(all.size(), candidates_max); ++step) {
    const Recipient& candidate = all[(start + step) % all.size()];
    if (!candidate.is_confirmed() || candidate.timeouts() >= 2 || candidate.relay) continue;
    recipient.relay = candidate.who;
    recipient.relay_until = now + std::max(relay_period, 2 * context_.config.ack_timeout);
    return;
  }
}

// --- Output

void Outbox::queue_if_ready(Recipient& recipient) {
  if (recipient.queued || !recipient.has_frame(window_, released_)) return;
  recipient.queued = true;
  ready_.push(recipient.token());
}

std::optional<WrittenFrame> Outbox::poll(TimePoint now, MutableBytes out) {
  while (const auto token = ready_.pop()) {
    Recipient* const recipient = recipients_.find(*token);
    if (recipient == nullptr) continue;
    recipient->queued = false;
    if (!recipient->has_frame(window_, released_)) continue;
    if (now >= recipient->relay_until) recipient->relay = {};
    const bool relayed = static_cast<bool>(recipient->relay);
    wire::FrameWriter frame{out,
                            relayed ? std::optional{recipient->who->endpoint()} : std::nullopt};
    const wire::DataFrame header{.relayed = relayed,
                                 .session = session_,
                                 .origin = table_[context_.self].identity->endpoint(),
                                 .stable = stable_};
    context_.reporter.count(Counter::broadcasts_retransmitted,
                            recipient->write(now, frame, header, window_, released_));
    queue_if_ready(*recipient);
    review_by(recipient->next_deadline());
    const IdentityRef& peer = relayed ? recipient->relay : recipient->who;
    if (const std::size_t bytes = frame.finish(); bytes > 0) {
      return WrittenFrame{peer->endpoint(), peer, bytes};
    }
    context_.reporter.count(Counter::packets_not_sent);
  }
  return std::nullopt;
}

std::optional<MessageIndex> Outbox::poll_gossip() {
  while (gossip_once_ || to_gossip_.begin < to_gossip_.end) {
    const bool in_order = to_gossip_.begin < to_gossip_.end;
    const MessageIndex index = in_order ? to_gossip_.begin++ : *std::exchange(gossip_once_, {});
    if (index >= window_.begin() && !std::exchange(window_[index].gossiped, true)) return index;
  }
  return std::nullopt;
}

bool Outbox::is_drained(TimePoint now) const {
  constexpr std::uint32_t timeouts_max = 8;  // after that, peer repair must serve the member
  return std::ranges::none_of(recipients_.all(), [&](const Recipient& one) {
    return one.acked() < window_.end() && one.holds_window(now) && !one.needs_gossip() &&
           one.timeouts() < timeouts_max;
  });
}

std::vector<const Identity*> Outbox::unconfirmed_members() const {
  std::vector<const Identity*> members;
  for (const Recipient& one : recipients_.all()) {
    if (one.is_live() && !one.is_confirmed()) members.push_back(one.who.get());
  }
  return members;
}

}  // namespace gossipod::swim
