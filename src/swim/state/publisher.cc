#include "swim/state/publisher.h"

#include <algorithm>
#include <utility>

#include "swim/state/records.h"
#include "swim/trace.h"
#include "wire/codec.h"

namespace gossipod::swim {
namespace {

constexpr Duration update_round_gap = std::chrono::milliseconds{5};
constexpr std::uint8_t greeting_tries = 3;
constexpr std::uint8_t update_tries = 6;  // anti-entropy repairs the rest
constexpr std::uint64_t notice_cost = 5;  // in packets, because it causes a TCP connection
constexpr std::size_t state_nack_overhead = 13;

}  // namespace

void Publisher::greet(MemberIndex member) {
  readers_.resize(replicas_.slots());
  Reader& reader = readers_[member.value()];
  reader = {.owed_ack = reader.owed_ack};
  greets_ = true;
}

void Publisher::on_ack(MemberIndex member, Stamp stamp) {
  Reader& reader = readers_[member.value()];
  if (stamp <= replicas_.own().stamp) reader.acked = std::max(reader.acked, stamp);
}

void Publisher::owe_ack(MemberIndex member) {
  if (!std::exchange(readers_[member.value()].owed_ack, true)) acks_.push(member);
}

// --- Rounds

void Publisher::settle(TimePoint now) {
  pacer_.on_deadline(now);
  round_at_ = never;
  if (!round_.empty() || !replicas_.own().live) return;
  const bool has_news = greets_ || published_ != replicas_.own().stamp;
  const TimePoint due =
      std::max({has_news ? now : retry_at_, last_round_ + update_round_gap, budget_.allows_from()});
  if (due > now) {
    round_at_ = due;
    return;
  }
  start_round(now);
  if (round_.empty()) round_at_ = retry_at_;
}

TimePoint Publisher::next_deadline() const { return std::min(round_at_, pacer_.next_deadline()); }

bool Publisher::is_behind(MemberIndex member) const {
  const Replica::Support support = replicas_[member].support;
  return member != context_.self && replicas_.own().live &&
         (support == Replica::Support::yes || support == Replica::Support::unknown) &&
         readers_[member.value()].acked < replicas_.own().stamp;
}

void Publisher::start_round(TimePoint now) {
  published_ = replicas_.own().stamp;
  greets_ = false;
  encoded_ = {};
  retry_at_ = never;
  for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
    const MemberIndex member{slot};
    if (!is_behind(member)) continue;
    Reader& reader = readers_[slot];
    Replica::Support& support = replicas_[member].support;
    const bool capable = support == Replica::Support::yes;
    if (capable && reader.sent < published_) {
      reader.tries = 0;
      round_.push(member);
    } else if (reader.retry_at > now) {
      retry_at_ = std::min(retry_at_, reader.retry_at);
    } else if (reader.tries < (capable ? update_tries : greeting_tries)) {
      round_.push(member);
    } else if (!capable) {
      support = Replica::Support::silent;
    }
  }
  if (!round_.empty()) last_round_ = now;
}

Duration Publisher::ack_timeout() const {
  const Duration least = std::chrono::milliseconds{25};
  const Duration measured = 3 * std::max(probes_.round_trip(), context_.lateness);
  return std::max(least, std::min(measured, context_.config.ack_timeout));
}

// --- Packets

std::optional<Transmit> Publisher::poll(TimePoint now, MutableBytes out) {
  while (const auto member = acks_.pop()) {
    readers_[member->value()].owed_ack = false;
    if (!replicas_[*member].live) continue;
    const wire::UpdateAck ack{replicas_.sender(), replicas_[*member].announced};
    if (auto transmit = write(now, *member, wire::state_bytes_of(ack), out)) return transmit;
  }
  if (round_.empty()) pacer_.on_idle();
  while (!round_.empty() && pacer_.allows(now)) {
    const MemberIndex member = round_.front();
    round_.pop();
    auto transmit = is_behind(member) ? write_update(now, member, out) : std::nullopt;
    if (round_.empty()) settle(now);
    if (!transmit) continue;
    pacer_.on_sent();
    return transmit;
  }
  return std::nullopt;
}

std::optional<Transmit> Publisher::write_update(TimePoint now, MemberIndex member,
                                                MutableBytes out) {
  Reader& reader = readers_[member.value()];
  encode_update(reader, std::min(out.size(), context_.packet_room));
  context_.reporter.count(reader.tries == 0 ? Counter::state_updates_sent
                                            : Counter::state_updates_retransmitted);
  budget_.spend(now, encoded_.is_notice && reader.acked != Stamp{} ? notice_cost : 1);
  reader.sent = encoded_.stamp;
  reader.retry_at = now + ack_timeout() * (1 << reader.tries++);
  retry_at_ = std::min(retry_at_, reader.retry_at);
  return write(now, member, encoded_.bytes, out);
}

void Publisher::encode_update(const Reader& reader, std::size_t room) {
  const Replica& own = replicas_.own();
  if (encoded_.stamp == own.stamp && encoded_.acked == reader.acked &&
      encoded_.sent == reader.sent) {
    return;
  }
  const wire::StateSender self = replicas_.sender();
  wire::UpdateFrame frame{self.endpoint, {}};
  const auto take = [&](std::optional<wire::StateRecord> record) {
    if (!record) return false;
    frame.record = *std::move(record);
    return wire::state_size_of(frame) + state_nack_overhead <= room;
  };
  // The second choice helps only if the previous update arrives, but usually it does.
  const bool has_changes =
      take(delta_of(self.name, own, reader.acked)) || take(delta_of(self.name, own, reader.sent)) ||
      (own.map && own.bytes() < room && take(snapshot_of(self.name, *own.map)));
  if (!has_changes) frame.record = notice_of(self.name, own);
  encoded_ = {own.stamp, reader.acked, reader.sent, wire::state_bytes_of(frame), !has_changes};
}

std::optional<Transmit> Publisher::write(TimePoint now, MemberIndex member, Bytes frame,
                                         MutableBytes out) {
  const wire::Nack nack{.state_frame = frame};
  wire::Writer writer{out};
  wire::encode(writer, nack);
  if (!writer.ok()) {
    context_.reporter.count(Counter::packets_not_sent);
    return std::nullopt;
  }
  polled_ = table_[member].identity;
  context_.reporter.count(Counter::messages_sent);
  PacketTrace{context_.reporter, now, polled_->endpoint()}.sent(nack, 1);
  return Transmit{.to = {polled_->endpoint(), polled_->name()},
                  .bytes = writer.size(),
                  .wants_crc = wants_crc(polled_)};
}

}  // namespace gossipod::swim
