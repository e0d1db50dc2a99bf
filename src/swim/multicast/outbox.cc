#include "swim/multicast/outbox.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "wire/name_trailer.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

constexpr std::uint32_t unbatched_burst = 16;  // messages that are sent without any delay
constexpr std::size_t piece_bytes_typical = 8;
constexpr std::size_t header_bytes_typical = 48;
constexpr Duration stable_delay = 250ms;  // without messages, before `stable` is sent on its own
// A silent member may be back for that long before its ack arrives. Receivers keep what is younger.
constexpr Duration return_delay = 1s;

// Both grow with the cluster, because a batch and a review each cost O(members).
Duration batch_interval(std::size_t members) {
  return std::clamp<Duration>(static_cast<Duration::rep>(members) * 100us, 5ms, 200ms);
}
Duration review_interval(std::size_t members) {
  return std::max<Duration>(static_cast<Duration::rep>(members) * 10us, 5ms);
}

// A frame that the path drops must not cost a large part of a second's bandwidth.
std::size_t longest_datagram(const Config& config) {
  return std::min<std::size_t>(
      config.packet_bytes,
      std::max<std::size_t>(config.broadcast_bandwidth / 64, limits::packet_bytes));
}

std::optional<Endpoint> relayed_to(const Recipient& recipient, const IdentityRef& relay) {
  return relay ? std::optional{recipient.who->endpoint()} : std::nullopt;
}

}  // namespace

Outbox::Outbox(Context& context, const MemberTable& table, std::uint64_t session,
               const Reconnect& failed, Probes& probes)
    : NodeView{context, table},
      session_{session},
      recipients_{context, table, failed},
      support_{context, probes, recipients_, session},
      congestion_{longest_datagram(context.config)},
      admission_{TokenBucket::per_second(context.config.broadcast_bandwidth, 1s)},
      releases_{unbatched_burst, batch_interval(0)} {}

// --- Admission and batching

Result<void> Outbox::admit(TimePoint now, std::size_t size) {
  if (!recipients_.is_current()) review(now);
  if (!admission_.allows(now)) {
    return Error{Errc::busy, {}, "the rate exceeds broadcast_bandwidth; send less or raise it"};
  }
  make_room(size);
  if (!window_.has_room(size)) {
    return Error{Errc::busy, {}, "members have not acknowledged the earlier messages yet"};
  }
  return {};
}

std::size_t Outbox::credit(TimePoint now) {
  if (!recipients_.is_current()) review(now);
  const std::uint64_t budget =
      admission_.tokens(now) / std::max<std::size_t>(recipients_.live(), 1);
  return static_cast<std::size_t>(std::min<std::uint64_t>(budget, window_.room_from(stable_)));
}

void Outbox::make_room(std::size_t size) {
  while (!window_.has_room(size) && window_.begin() < stable_) window_.drop_oldest();
}

void Outbox::add(TimePoint now, OwnMessage message, bool also_gossip) {
  if (!recipients_.is_current()) review(now);
  const std::size_t size = message.payload.size();
  make_room(size);
  // Callers on several threads may have read the clock in another order.
  message.accepted = std::max(message.accepted, window_.accepted_before(window_.end()));
  admission_.spend(now, (size + piece_bytes_typical) * recipients_.live());
  // Without members, the gossip queue keeps the message for the first one.
  if (also_gossip || recipients_.live() == 0) gossip_once_ = window_.end();
  window_.push(message);
  if (needs_gossip_) to_gossip_.end = window_.end();
  if (recipients_.live() == 0) {
    stable_ = window_.end();
    complete_ = false;
  }
  accepted_at_ = now;

  batch_bytes_ += size + piece_bytes_typical;
  releases_.set_rate(unbatched_burst, batch_interval(recipients_.live()));
  const bool full = batch_bytes_ + size + piece_bytes_typical + header_bytes_typical +
                        wire::name_field_bytes(context_.config.name) >
                    context_.packet_room;
  if (full || releases_.take(now)) {
    release(now);
  } else if (release_at_ == never) {
    release_at_ = now + batch_interval(recipients_.live());
  }
}

void Outbox::release(TimePoint now) {
  released_ = window_.end();
  batch_bytes_ = 0;
  release_at_ = never;
  for (Recipient& recipient : recipients_.all()) queue_if_ready(recipient);
  review_by(now + stable_delay);
}

// --- Acks and timers

void Outbox::on_ack(TimePoint now, const Arrival& arrival, const wire::AckFrame& ack,
                    bool is_shared) {
  Recipient* const recipient = ack.session == session_ ? recipients_.find_sender(ack) : nullptr;
  if (recipient == nullptr) return context_.reporter.count(Counter::drop_unexpected);
  const auto relay_row = ack.relayed ? table_.find(arrival.from) : std::nullopt;
  IdentityRef relay = relay_row ? table_[*relay_row].identity : IdentityRef{};
  if (ack.relayed && !relay) relay = RouteFinder::likely_relay(*recipient);
  const bool changes_review = recipient->acked() <= stable_ || recipient->needs_gossip();
  if (!ack.relayed || relay) routes_.on_ack(now, *recipient, relay);
  const TimePoint arrived = actual_time(arrival, now) + arrival.held;
  const auto feedback = recipient->on_ack(
      now, {arrived, congestion_.on_ack(now), congestion_.random_loss(), is_shared}, ack, window_,
      longest_datagram(context_.config));
  if (feedback) congestion_.on_feedback(now, *feedback);
  queue_if_ready(*recipient);
  review_by(changes_review ? now : recipient->next_deadline());
}

void Outbox::on_inquiry(const Endpoint& from) {
  for (Recipient& one : recipients_.all()) {
    if (one.who->endpoint() != from) continue;
    one.request_frame();
    queue_if_ready(one);
  }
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
  MessageIndex in_use_from = window_.end();
  MessageIndex complete_to = window_.end();
  MessageIndex repairable_from = window_.end();  // another receiver's path may work
  std::optional<MessageIndex> gossip_from;
  bool has_silent_member = false;
  reaches_all_ = recipients_.live() > 0;
  for (Recipient& one : recipients_.all()) {
    if (one.is_live()) one.on_row(table_[one.row]);
    review_by(support_.recheck(now, one, window_.end()));
    if (one.on_deadline(now, window_)) {
      routes_.on_timeout(now, one);
      support_.on_overdue_ack(now, one, window_.end());
    }
    if (one.has_left()) continue;
    reaches_all_ = reaches_all_ && (one.is_live() ? one.is_confirmed() : one.has_ever_acked());
    if (one.is_served()) wanted_from = std::min(wanted_from, one.needs_from());
    if (one.is_catching_up(now)) in_use_from = std::min(in_use_from, one.needs_from());
    if (one.is_live() ? !one.lacks_multicast() : now - one.gone_since() < multicast_notice_period) {
      complete_to = std::min(complete_to, one.acked());
    }
    if (one.answers(now)) repairable_from = std::min(repairable_from, one.needs_from());
    if (one.holds_window(now)) {
      stable_ = std::min(stable_, one.needs_from());
    } else if (one.is_live() && !one.lacks_multicast()) {
      has_silent_member = true;
    }
    if (one.needs_gossip()) {
      gossip_from = std::min(gossip_from.value_or(window_.end()),
                             std::max(one.gossip_from, one.needs_from()));
    }
  }
  complete_ = complete_to >= stable_;
  announced_ = has_silent_member
                   ? std::min(stable_, window_.first_accepted_after(now - return_delay))
                   : stable_;
  announced_ = std::min(announced_, std::max(repairable_from, window_.begin()));
  if (announced_ < stable_) review_by(now + stable_delay);
  needs_gossip_ = gossip_from.has_value();
  if (gossip_from) to_gossip_ = {std::max(to_gossip_.begin, *gossip_from), window_.end()};

  const bool idle = now - accepted_at_ >= stable_delay;
  if (!idle) review_by(accepted_at_ + stable_delay);
  for (Recipient& one : recipients_.all()) {
    if (idle && announced_ == window_.end()) one.announce_stable(stable_, complete_);
    queue_if_ready(one);
    review_by(one.next_deadline());
  }
  drop_old_messages(now, wanted_from, std::min(stable_, in_use_from));
}

void Outbox::drop_old_messages(TimePoint now, MessageIndex wanted_from, MessageIndex end) {
  while (window_.begin() < end) {
    const bool wanted = window_.begin() >= wanted_from;
    const Duration age = now - window_[window_.begin()].accepted;
    if (age < (wanted ? multicast_retention : Recipients::join_grace)) return;
    window_.drop_oldest();
  }
}

// --- Output

void Outbox::queue_if_ready(Recipient& recipient) {
  if (recipient.queued || !recipient.has_frame(window_, released_)) return;
  recipient.queued = true;
  ready_.push(recipient.token());
}

wire::DataFrame Outbox::header_for(const IdentityRef& relay) const {
  return {.relayed = static_cast<bool>(relay),
          .coverage = complete_ ? wire::Coverage::complete : wire::Coverage::incomplete,
          .session = session_,
          .origin = local_identity()->endpoint(),
          .stable = announced_,
          .origin_name = context_.config.name};
}

std::optional<WrittenFrame> Outbox::poll_trial(TimePoint now, MutableBytes out) {
  while (const auto trial = routes_.poll()) {
    const Recipient* const recipient = recipients_.find(trial->token);
    if (recipient == nullptr) continue;
    wire::FrameWriter frame{out, relayed_to(*recipient, trial->relay)};
    wire::DataFrame header = header_for(trial->relay);
    header.wants_ack = true;
    recipient->describe(now, header, window_);
    frame.write(header);
    const IdentityRef& peer = trial->relay ? trial->relay : recipient->who;
    const std::size_t bytes = frame.finish();
    congestion_.on_sent(now, datagram_bytes(context_, bytes), recipients_.live());
    return WrittenFrame{peer->endpoint(), peer, bytes};
  }
  return std::nullopt;
}

std::optional<WrittenFrame> Outbox::poll(TimePoint now, MutableBytes out, bool allows_runs) {
  if (auto trial = poll_trial(now, out)) return trial;
  while (Recipient* const recipient = next_recipient(now, allows_runs)) {
    if (WrittenFrame frame = write_frame(now, out, *recipient); frame.bytes > 0) return frame;
    context_.reporter.count(Counter::packets_not_sent);
  }
  return std::nullopt;
}

Recipient* Outbox::next_recipient(TimePoint now, bool allows_runs) {
  const auto with_frame = [this](Recipient* one) {
    return one != nullptr && one->has_frame(window_, released_) ? one : nullptr;
  };
  if (run_.is_open()) {
    if (Recipient* const recipient = with_frame(recipients_.find(run_.token()))) return recipient;
    run_.end();
  }
  while (const auto token = ready_.pop()) {
    Recipient* const recipient = recipients_.find(*token);
    if (recipient != nullptr) recipient->queued = false;
    if (with_frame(recipient) == nullptr) continue;
    const bool runs = allows_runs && recipient->is_confirmed() && !recipient->route.relay &&
                      recipient->allows_units(now);
    run_.begin(*token, runs ? congestion_.run_bytes() / longest_datagram(context_.config) : 1);
    return recipient;
  }
  return nullptr;
}

WrittenFrame Outbox::write_frame(TimePoint now, MutableBytes out, Recipient& recipient) {
  const IdentityRef& relay = recipient.route.relay;
  const std::size_t longest = longest_datagram(context_.config);
  const std::size_t unused =
      context_.config.packet_bytes - longest + recipient.size_reduction(now, longest);
  const MutableBytes room = out.first(out.size() - std::min(unused, out.size()));
  wire::FrameWriter frame{room, relayed_to(recipient, relay)};
  wire::DataFrame header = header_for(relay);
  const bool ends_run = !run_.take_frame();
  header.wants_ack =
      ends_run &&
      (congestion_.is_ack_due() ||
       (congestion_.wants_acks(now) && recipient.has_backlog(window_, released_, room.size())));
  context_.reporter.count(Counter::broadcasts_retransmitted,
                          recipient.write(now, frame, header, window_, released_));
  routes_.on_sent(now, recipient);
  review_by(recipient.next_deadline());

  std::size_t bytes = frame.finish();
  if (bytes == 0 || !recipient.has_frame(window_, released_)) run_.end();
  if (run_.is_open()) {
    bytes = run_.pad(room, bytes);
  } else {
    queue_if_ready(recipient);
  }
  if (bytes > 0) {
    if (!run_.has_padded()) streak_ = {};  // only runs become units
    streak_.add(now, recipient.token(), bytes);
    recipient.on_sent(now, datagram_bytes(context_, bytes), streak_.unit_frames());
    congestion_.on_sent(now, datagram_bytes(context_, bytes), recipients_.live());
    if (recipient.has_requested_ack()) congestion_.on_ack_requested();
  }
  const IdentityRef& peer = relay ? relay : recipient.who;
  return {peer->endpoint(), peer, bytes, run_.has_padded()};
}

// A copy must not overtake its batch, because older releases cannot add it to the session.
std::optional<MessageIndex> Outbox::poll_gossip() {
  const MessageIndex end = recipients_.live() == 0 ? window_.end() : released_;
  const MessageIndex range_end = std::min(to_gossip_.end, end);
  while (gossip_once_.value_or(end) < end || to_gossip_.begin < range_end) {
    const bool in_order = to_gossip_.begin < range_end;
    const MessageIndex index = in_order ? to_gossip_.begin++ : *std::exchange(gossip_once_, {});
    if (index >= window_.begin() && !std::exchange(window_[index].gossiped, true)) return index;
  }
  return std::nullopt;
}

std::vector<Outbox::Laggard> Outbox::laggards(TimePoint now, TimePoint leave_began) {
  if (!recipients_.is_current()) review(now);
  std::vector<Laggard> members;
  for (const Recipient& one : recipients_.all()) {
    const bool is_exempt = one.needs_gossip() && one.support.exempt_to == window_.end() &&
                           one.support.exempt_from <= now;
    if (one.is_served() && !is_exempt && one.acked() < window_.end()) {
      const MessageIndex exempt_to = std::min(one.support.exempt_to, window_.end() - 1);
      const bool never_acks = one.support.exempt_to > 0 && !one.is_confirmed();
      members.push_back({one.who, window_.end() - std::max(one.acked(), exempt_to),
                         never_acks ? leave_began : one.progress_at(),
                         one.needs_from() == window_.end(),
                         one.is_confirmed() && !one.is_silent()});
    }
  }
  return members;
}

std::vector<const Identity*> Outbox::unconfirmed_members() const {
  std::vector<const Identity*> members;
  for (const Recipient& one : recipients_.all()) {
    if (one.is_live() && !one.is_confirmed()) members.push_back(one.who.get());
  }
  return members;
}

}  // namespace gossipod::swim
