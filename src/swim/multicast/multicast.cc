#include "swim/multicast/multicast.h"

#include <algorithm>
#include <chrono>
#include <variant>

#include "swim/common/trace.h"
#include "swim/multicast/gossip_number.h"
#include "swim/multicast/session_number.h"
#include "wire/codec.h"

namespace gossipod::swim {

Multicast::Multicast(Context& context, const MemberTable& table, MulticastReceiver& receiver)
    : NodeView{context, table},
      inbox_{context, table, replies_, ack_delay_, receiver},
      bandwidth_{TokenBucket::per_second(context.config.broadcast_bandwidth,
                                         std::chrono::milliseconds{100})} {}

Outbox& Multicast::open_outbox(const Reconnect& failed, Probes& probes) {
  while (!outbox_) {
    // Older releases would confuse the gossiped copies of two sessions that begin alike.
    const std::uint64_t session = session_number(context_.rng.next(), context_.config.name);
    if (inbox_.identify(GossipNumber::parse(GossipNumber::of(session, 0)))) continue;
    outbox_ = std::make_unique<Outbox>(context_, table_, session, failed, probes);
  }
  return *outbox_;
}

void Multicast::on_frame(TimePoint now, const Arrival& arrival, const wire::MulticastBytes& bytes) {
  const auto [encoded, origin_name, lost_frames] = bytes;
  auto frame = wire::decode_frame(encoded);
  if (!frame) return context_.drop(now, Counter::drop_malformed, arrival.from);
  if (context_.reporter.wants(Fact::Level::trace)) {
    trace_broadcasts(now, Fact::Id::message_received, arrival.from, encoded);
  }
  if (auto* data = std::get_if<wire::DataFrame>(&*frame)) {
    data->origin_name = origin_name;
    if (!is_own(data->session)) return inbox_.on_data(now, arrival, *data);
    if (data->from_peer) outbox_->on_inquiry(arrival.from);
  } else if (const auto* relay = std::get_if<wire::RelayFrame>(&*frame)) {
    forward(now, arrival, *relay, origin_name);
  } else if (auto& ack = *std::get_if<wire::AckFrame>(&*frame); is_own(ack.session)) {
    ack.lost_frames = lost_frames;
    outbox_->on_ack(now, arrival, ack, inbox_.origin_progress_at() > now - multicast_retention);
  } else {
    inbox_.on_peer_ack(now, arrival.from, ack);
  }
}

void Multicast::trace_broadcasts(TimePoint now, Fact::Id id, const Endpoint& peer, Bytes encoded) {
  const auto frame = wire::decode_frame(encoded);
  const auto* const data = frame ? std::get_if<wire::DataFrame>(&*frame) : nullptr;
  if (data == nullptr) return;
  wire::MessagePieces pieces{*data};
  while (const auto piece = pieces.next()) {
    if (piece->content != wire::Content::broadcast) continue;
    const wire::Nack marker{.broadcast = GossipNumber::of(data->session, piece->index)};
    trace(context_.reporter, now, id, peer, marker, {.piggyback = true});
    trace(context_.reporter, now, id, peer, wire::User{piece->bytes}, {.piggyback = true});
  }
}

// Only to members, so that the node cannot be used to reach other hosts. The frame counts
// against its origin's bandwidth, not this node's.
void Multicast::forward(TimePoint now, const Arrival& arrival, const wire::RelayFrame& frame,
                        std::string_view origin_name) {
  if (!context_.config.relay_broadcasts) return;
  // The source of a member behind NAT is not its address.
  const bool is_refused = context_.config.answer_members_only && !table_.find(arrival.from);
  if (is_refused || !table_.find(frame.to)) {
    return context_.reporter.count(Counter::drop_stranger);
  }
  // The ages in a frame that has waited here would be wrong. Its origin retransmits.
  if (now - arrival.at > std::chrono::milliseconds{250}) return;
  context_.reporter.count(Counter::broadcasts_relayed);
  replies_.add(now, frame.to, std::nullopt,
               [&](wire::FrameWriter& out) { out.write_encoded(frame.inner, origin_name); });
}

std::optional<wire::MessageId> Multicast::identify(std::int64_t gossip_number) const {
  const GossipNumber number = GossipNumber::parse(gossip_number);
  if (outbox_ && number.is_of(outbox_->session())) return wire::MessageId{outbox_->session()};
  return inbox_.identify(number);
}

void Multicast::watch(TimePoint now) {
  inbox_.watch();
  if (outbox_) outbox_->watch(now);
}

void Multicast::on_deadline(TimePoint now) {
  pacer_.on_deadline(now);
  ack_delay_.on_deadline(now);
  inbox_.on_deadline(now);
  if (outbox_) outbox_->on_deadline(now);
}

TimePoint Multicast::next_deadline() const {
  return std::min({pacer_.next_deadline(), ack_delay_.next_deadline(), inbox_.next_deadline(),
                   outbox_ ? outbox_->next_deadline() : never});
}

std::optional<Transmit> Multicast::poll(TimePoint now, MutableBytes out) {
  auto frame = replies_.poll(out);
  if (!frame) frame = ack_delay_.poll(out);
  if (!frame) frame = poll_outbox(now, out);
  if (!frame) return std::nullopt;
  context_.reporter.count(Counter::messages_sent);
  wire::Nack nack;
  if (wire::Reader in{out.first(frame->bytes).subspan(1)};
      context_.reporter.wants(Fact::Level::trace) && wire::decode(in, nack)) {
    PacketTrace{context_.reporter, now, frame->to}.sent(nack, 1);
    trace_broadcasts(now, Fact::Id::message_sent, frame->to, nack.frame);
  }
  polled_ = std::move(frame->peer);
  return Transmit{.to = {frame->to, polled_ ? polled_->name() : std::string_view{}},
                  .bytes = frame->bytes,
                  .wants_crc = wants_crc(polled_),
                  .in_run = frame->in_run,
                  .may_combine = frame->in_run};
}

std::optional<WrittenFrame> Multicast::poll_outbox(TimePoint now, MutableBytes out) {
  pacer_.on_deadline(now);
  if (!outbox_ || !outbox_->has_frames()) {
    pacer_.on_idle();
    return std::nullopt;
  }
  if (!outbox_->is_in_run()) {
    CongestionControl& congestion = outbox_->congestion();
    if (congestion.allows_from() > now) congestion.on_limited(now);
    const TimePoint allowed = std::max(bandwidth_.allows_from(), congestion.allows_from());
    if (!pacer_.allows(now, allowed)) return std::nullopt;
  }
  const bool allows_runs =
      bandwidth_.covers(now, FrameRun::frames_max * context_.config.packet_bytes);
  auto frame = outbox_->poll(now, out, allows_runs);
  if (frame) {
    // A frame of a run takes much less time to send.
    if (!frame->in_run || ++run_frames_ % 4 == 0) pacer_.on_sent();
    bandwidth_.spend(now, datagram_bytes(context_, frame->bytes));
  }
  return frame;
}

}  // namespace gossipod::swim
