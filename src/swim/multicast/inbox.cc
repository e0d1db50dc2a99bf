#include "swim/multicast/inbox.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "swim/multicast/addressed_token.h"
#include "swim/multicast/session_number.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

// Frames in flight from all origins together. Linux's default socket buffer holds about 180.
constexpr std::uint32_t shared_window = 96;
constexpr std::uint32_t window_min = 8;
constexpr std::uint8_t trial_window = 2;  // for a peer, while the origin still sends too
// Gossiped copies can circulate for minutes. Frames of the origin end much sooner.
constexpr Duration session_lifetime = 30min;
constexpr Duration crowded_session_lifetime = 2 * multicast_outage_max;
constexpr Duration inbox_review_interval = 50ms;
constexpr Duration origin_patience = 750ms;  // longer than a pause and a lost frame
constexpr Duration queue_patience = 10s;     // its frames may wait that long in front of this node
constexpr Duration repair_patience = 5s;     // messages are kept while another member catches up

wire::DataFrame peer_header_for(const wire::MessageId& id) {
  return {.from_peer = true,
          .coverage = wire::Coverage::incomplete,
          .session = id.session,
          .origin = id.origin,
          .base = id.index,
          .floor = id.index};
}

// An origin that is only cut off may still deliver the messages that have not expired. A peer that
// never had one does not know their age.
bool shows_expiry(const wire::DataFrame& offer) {
  return offer.coverage != wire::Coverage::unknown && offer.lost_age_ms != UINT32_MAX &&
         std::chrono::milliseconds{offer.lost_age_ms} >= multicast_retention;
}

bool seems_to_run(TimePoint now, const ReceivedOrigin& origin) {
  return !origin.absent && origin.origin_heard_at > now - queue_patience;
}

}  // namespace

Inbox::Origin* Inbox::find_or_add(TimePoint now, const wire::DataFrame& frame) {
  auto at = origins_.find(frame.session);
  const bool is_new = at == origins_.end();
  if (is_new) {
    if (origins_.size() >= limits::multicast_sessions_spare + 2 * table_.size()) return nullptr;
    at = origins_.try_emplace(frame.session, frame.session, first_owed(now, frame), bytes_).first;
    at->second.heard_at = now;
  }
  Origin& origin = at->second;
  // A name from a row or a peer may rest on the session's short hash.
  const bool is_own_name = !frame.from_peer && !frame.origin_name.empty();
  if (origin.name.empty() || (is_own_name && origin.name != frame.origin_name)) {
    origin.name = frame.origin_name;
  }
  const bool shows_name = frame.coverage != wire::Coverage::unknown && !origin.is_named();
  if (shows_name) {
    origin.complete_to = 0;
    if (origin.member && !is_session_of(origin.session, origin.member->name())) origin.member = {};
  }
  if (is_new || !frame.from_peer) origin.endpoint = frame.origin;
  if (is_new || !frame.from_peer || shows_name) find_member(origin);
  return &origin;
}

// Messages that an earlier process acknowledged, or that are older than this one, are not owed. Nor
// are those from before its first join, unless the origin says that they were meant for it.
MessageIndex Inbox::first_owed(TimePoint now, const wire::DataFrame& frame) const {
  const bool is_recipient = !frame.to_newcomer && !frame.from_peer;
  const TimePoint since = is_recipient ? context_.started : table_.absences().first_join();
  return now - std::chrono::milliseconds{frame.lost_age_ms} >= since ? frame.base : frame.floor;
}

void Inbox::on_origin_header(TimePoint now, Origin& origin, const wire::DataFrame& frame) {
  ReceivedSession& messages = origin.messages;
  std::uint64_t lost = 0;
  const MessageIndex first = first_owed(now, frame);
  // A peer cannot know where the origin's duty to this node begins.
  if (!origin.was_heard() && first < messages.first()) lost = messages.extend_back(first);
  if (first < origin.unreported_end) lost += origin.unreported;
  origin.unreported = 0;
  count_sender(now, origin);
  origin.origin_heard_at = now;
  origin.inquiries = 0;
  if (frame.coverage == wire::Coverage::complete) {
    origin.complete_to = std::max(origin.complete_to.value_or(0), frame.stable);
    origin.complete_at = now;
  }
  messages.begin_at(first);
  const std::uint64_t skipped = messages.skip_to(frame.floor);
  if (skipped > 0) messages.on_lost(now - std::chrono::milliseconds{frame.lost_age_ms});
  report_missed(now, origin, lost + skipped);
}

void Inbox::on_peer_header(TimePoint now, Origin& origin, const wire::DataFrame& frame) {
  ReceivedSession& messages = origin.messages;
  std::uint64_t lost = 0;
  const MessageIndex first = first_owed(now, frame);
  if (!origin.was_heard() && first < messages.first()) {
    lost = messages.extend_back(first);
    on_news(now, origin, context_.config.gossip_interval);
  }
  // The origin keeps older messages for a member that was catching up.
  if (frame.floor > frame.base && shows_expiry(frame) &&
      origin.origin_heard_at < now - multicast_retention) {
    lost += give_up(origin, frame.floor);
  }
  if (first < std::min(frame.floor, origin.unreported_end)) {
    lost += std::exchange(origin.unreported, 0);
  }
  report_missed(now, origin, lost);
}

std::uint64_t Inbox::give_up(Origin& origin, MessageIndex end) {
  const std::uint64_t lost = origin.messages.skip_to(end);
  if (origin.was_heard() || lost == 0) return lost;
  origin.unreported += lost;
  origin.unreported_end = end;
  return 0;
}

void Inbox::find_member(Origin& origin) {
  const auto member = origin.member ? std::nullopt : table_.find(origin.endpoint);
  if (member) {
    const Row& row = table_[*member];
    const bool matches = is_session_of(origin.session, row.identity->name());
    if (is_gone(row.state)) {
      if (matches && origin.name.empty()) origin.name = row.identity->name();
    } else if (matches || !origin.is_named()) {
      origin.member = row.identity;
    }
  }
  origin.absent = is_absent(origin);
}

// By name, because another member may have taken the address.
bool Inbox::is_absent(const Origin& origin) const {
  return !origin.member || !table_.find_live(origin.member->name());
}

std::vector<IdentityRef> Inbox::waiting_origins() const {
  std::vector<IdentityRef> members;
  for (const auto& [session, origin] : origins_) {
    if (origin.member && !origin.messages.is_settled()) members.push_back(origin.member);
  }
  return members;
}

void Inbox::watch() {
  if (std::exchange(epoch_, table_.epoch()) == table_.epoch()) return;
  const TimePoint returned = table_.absences().last_return();
  const bool is_new_return = std::exchange(last_return_, returned) != returned;
  for (auto& [session, origin] : origins_) {
    origin.absent = origin.absent || is_absent(origin);
    if (is_new_return) PeerRepair::on_return(returned, origin);
  }
}

void Inbox::on_data(TimePoint now, const Arrival& arrival, wire::DataFrame frame) {
  if (frame.lost_age_ms != UINT32_MAX) {  // from here on, it refers to `now`
    frame.lost_age_ms -= std::min(frame.lost_age_ms, to_wire_milliseconds(arrival.after_now));
  }
  if (context_.config.answer_members_only && !table_.find(arrival.from)) {
    return context_.drop(now, Counter::drop_stranger, arrival.from);
  }
  if (frame.addressed && !is_token_of(frame.token, context_.config.name)) {
    return context_.reporter.count(Counter::drop_wrong_node);
  }
  // An inquiry for an earlier process at this address.
  if (frame.from_peer && frame.origin == local_identity()->endpoint()) return;
  Origin* const origin = find_or_add(now, frame);
  if (origin == nullptr) return context_.drop_overload(now);
  if (frame.from_peer) {
    on_peer_frame(now, arrival, *origin, frame);
  } else {
    on_origin_frame(now, arrival, *origin, frame);
  }
}

void Inbox::on_origin_frame(TimePoint now, const Arrival& arrival, Origin& origin,
                            const wire::DataFrame& frame) {
  const bool answers_inquiry = origin.inquiries > 0;
  on_origin_header(now, origin, frame);
  origin.lost_frames.on_frame(frame.token, frame.serial);
  const Pieces pieces = add_pieces(now, arrival, origin, frame);
  if (pieces.progressed) {
    origin_progress_at_ = origin.origin_progress_at = now;
    origin.lost_at_progress = origin.lost_frames.count();
  }
  // A gossiped copy may have opened the gap already, without an ack.
  const bool skips = frame.sent > std::max(origin.frames_end, origin.messages.next());
  origin.frames_end = std::max(origin.frames_end, pieces.end);
  origin.messages.set_stable(frame.stable);
  on_news(now, origin, PeerRepair::origin_silence);
  // It is still serving a slow member. Offers wait until it leaves an inquiry unanswered.
  if (answers_inquiry && origin.offer_at != never && !origin.messages.has_gaps()) {
    origin.offer_at += PeerRepair::origin_silence;
  }
  if (frame.wants_ack || pieces.new_gap || skips) acknowledge(now, arrival, frame, origin);
}

void Inbox::on_peer_frame(TimePoint now, const Arrival& arrival, Origin& origin,
                          const wire::DataFrame& frame) {
  on_peer_header(now, origin, frame);
  const Pieces pieces = add_pieces(now, arrival, origin, frame);
  if (pieces.progressed || pieces.new_gap) on_news(now, origin, context_.config.gossip_interval);
  if (pieces.progressed) {
    origin.helped_by = arrival.from;
    origin.acks_owed = RepairRounds::asking_frames;
  }
  // Without progress, the same request would get the same response again.
  const bool has_helped = origin.helped_by == arrival.from && origin.acks_owed > 0;
  if (!frame.wants_ack || !(frame.pieces.empty() || has_helped)) return;
  if (has_helped) --origin.acks_owed;
  if (needs_repair(now, origin, has_helped)) acknowledge(now, arrival, frame, origin);
  peers_.on_offer(now, arrival.from, origin, frame);
}

// This node's own link may be what slows the origin down, and repairs by peers would flood it.
bool Inbox::needs_repair(TimePoint now, const Origin& origin, bool continues) {
  const bool is_served = origin.origin_progress_at > now - origin_patience;
  if (is_served || !origin.messages.has_gaps()) return false;
  if (!seems_to_run(now, origin)) return true;
  const bool waits_behind_others = origin_progress_at_ > now - origin_patience &&
                                   origin.lost_frames.count() == origin.lost_at_progress;
  return !waits_behind_others && (continues || repair_trials_.take(now));
}

Inbox::Pieces Inbox::add_pieces(TimePoint now, const Arrival& arrival, Origin& origin,
                                const wire::DataFrame& frame) {
  Pieces result{.end = frame.sent, .new_gap = origin.messages.expect(frame.sent)};
  wire::MessagePieces pieces{frame};
  for (wire::MessagePiece piece; pieces.next(piece);) {
    if (piece.is_last()) result.end = std::max(result.end, piece.index + 1);
    const MessageIndex end = origin.messages.end();
    const Outcome outcome = add(now, actual_time(arrival, now), origin, piece, frame.from_peer);
    if (outcome == Outcome::complete || outcome == Outcome::incomplete) result.progressed = true;
    if (outcome != Outcome::complete && origin.messages.end() > end) result.new_gap = true;
  }
  if (!frame.pieces.empty()) {
    const auto number = frame.from_peer ? frame.time_ms : static_cast<std::uint16_t>(frame.serial);
    origin.reordering.on_frame(actual_time(arrival, now), number);
  }
  return result;
}

Inbox::Outcome Inbox::add(TimePoint now, TimePoint arrived, Origin& origin,
                          const wire::MessagePiece& piece, bool from_peer) {
  const auto [outcome, message] = origin.messages.add(arrived, piece, from_peer);
  if (outcome == Outcome::duplicate) context_.reporter.count(Counter::broadcasts_repeated);
  if (outcome == Outcome::refused) context_.drop_overload(now);
  if (outcome != Outcome::complete) return outcome;
  // An earlier process of this member may have received what is older than this one.
  const bool wanted = message->content != wire::Content::expired && now < message->deadline &&
                      message->accepted >= context_.started;
  if (wanted) receiver_.on_multicast(now, origin, *message);
  if (message->accepted < context_.started && !from_peer) {
    origin.old = {piece.index, to_wire_milliseconds(context_.started - message->accepted)};
  }
  return outcome;
}

void Inbox::on_news(TimePoint now, Origin& origin, Duration offer_delay) {
  origin.heard_at = now;
  PeerRepair::restart(now, origin, offer_delay);
  review_at_ = std::min(review_at_, origin.offer_at);
}

void Inbox::on_copy(TimePoint now, const wire::MessageId& id, const StoredMessage& message,
                    std::string_view origin_name) {
  wire::DataFrame header = peer_header_for(id);
  header.origin_name = origin_name;
  Origin* const origin = find_or_add(now, header);
  if (origin == nullptr) return;
  if (message.accepted >= context_.started) on_peer_header(now, *origin, header);
  wire::MessagePiece piece = message.piece(now, id.index);
  piece.size = static_cast<std::uint32_t>(piece.bytes.size());
  if (!has(id) && add(now, now, *origin, piece, /*from_peer=*/false) == Outcome::complete) {
    on_news(now, *origin, PeerRepair::origin_silence);
  }
}

void Inbox::ask_origin(TimePoint now, const wire::MessageId& id) {
  const Origin* const origin = find_or_add(now, peer_header_for(id));
  if (origin != nullptr) peers_.offer_to(now, origin->endpoint, *origin);
}

std::optional<wire::MessageId> Inbox::identify(const GossipNumber& number) const {
  const auto found = origins_.lower_bound(number.session_prefix << GossipNumber::session_shift);
  if (found == origins_.end() || !number.is_of(found->first)) return std::nullopt;
  const Origin& origin = found->second;
  return wire::MessageId{origin.session, number.index(origin.messages.next()), origin.endpoint};
}

bool Inbox::has(const wire::MessageId& id) const {
  const auto found = origins_.find(id.session);
  if (found == origins_.end()) return false;
  const ReceivedSession& messages = found->second.messages;
  // Only the origin knows where the session begins for this process.
  if (id.index < messages.first()) return found->second.was_heard();
  return id.index < messages.next() || messages.find(id.index) != nullptr;
}

void Inbox::on_peer_ack(TimePoint now, const Endpoint& from, const wire::AckFrame& ack) {
  const auto found = origins_.find(ack.session);
  if (found == origins_.end() || !peers_.may_repair(from, ack)) {
    return context_.reporter.count(Counter::drop_unexpected);
  }
  peers_.repair(now, from, found->second, ack);
  review_at_ = std::min(review_at_, PeerRepair::next_deadline(found->second));
}

void Inbox::acknowledge(TimePoint now, const Arrival& arrival, const wire::DataFrame& frame,
                        const Origin& origin) {
  const std::uint32_t senders = std::max({senders_, senders_before_, 2U});
  wire::AckFrame ack{
      .relayed = frame.relayed,
      .addressed = frame.addressed,
      .has_offsets = true,
      .session = frame.session,
      .token = frame.from_peer ? 0 : frame.token,
      .serial = frame.serial,
      .time_ms = frame.time_ms,
      .window = static_cast<std::uint8_t>(std::max(shared_window / senders, window_min))};
  if (frame.from_peer) {
    ack.window = seems_to_run(now, origin) ? trial_window : RepairRounds::frames_max;
  }
  if (!frame.from_peer && !frame.relayed) ack.lost_frames = origin.lost_frames.count();
  if (frame.addressed) ack.token = ack_token(frame.token, context_.config.name);
  if (frame.addressed && origin.old && origin.old->index >= frame.floor) ack.old = origin.old;
  // The sender cannot fill gaps before its floor. A peer may have shown messages that the origin
  // has not sent here yet, or that are on their way.
  const MessageIndex sent = frame.from_peer ? origin.messages.end() : origin.frames_end;
  origin.messages.describe(ack, frame.floor, sent,
                           origin.reordering.start(actual_time(arrival, now)));
  const std::size_t fit_any_path = context_.config.packet_bytes - limits::packet_bytes_min;
  acks_.queue_for(now, frames_)
      .add(
          now, arrival.from, frame.relayed ? std::optional{frame.origin} : std::nullopt,
          [&](wire::FrameWriter& out) { out.write(ack); }, fit_any_path);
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
  if (count > 0) receiver_.on_missed(now, origin, count);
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
    // The answers to its offers would wait in the same queue as the origin's frames.
    if (origin.offer_at <= now && messages.has_gaps() && seems_to_run(now, origin) &&
        !offer_rounds_.take(now)) {
      origin.offer_at = now + origin_patience;
    }
    peers_.on_deadline(now, origin);
    // Its own gaps must be reported in time.
    const bool helps = origin.rounds.progress_at() > now - repair_patience && !messages.has_gaps();
    const bool is_in_use = origin.offer_at != never || helps;
    if (silence >= multicast_retention && !is_in_use && !messages.is_settled()) {
      report_missed(now, origin, give_up(origin, messages.end()));
      messages.discard();
      origin.rounds = {};
    }
    if (const TimePoint next = PeerRepair::next_deadline(origin); next != never) {
      review_at_ = std::min(review_at_, std::max(next, now + inbox_review_interval));
    }
    const bool expired = silence >= (crowded ? crowded_session_lifetime : session_lifetime);
    at = expired ? origins_.erase(at) : std::next(at);
  }
}

}  // namespace gossipod::swim
