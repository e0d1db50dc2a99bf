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

std::uint16_t update_time(TimePoint now) {
  return static_cast<std::uint16_t>(now.time_since_epoch() / std::chrono::milliseconds{1});
}

}  // namespace

void Publisher::greet(MemberIndex member) {
  readers_.resize(replicas_.slots());
  Reader& reader = readers_[member.value()];
  reader = {.owed_ack = reader.owed_ack};
  greets_ = true;
}

void Publisher::on_ack(TimePoint now, MemberIndex member, const wire::UpdateAck& ack) {
  if (ack.stamp > replicas_.own().stamp) return;
  Reader& reader = readers_[member.value()];
  reader.acked = std::max(reader.acked, ack.stamp);
  if (reader.tries == 0 || ack.stamp < reader.sent) return;
  const auto elapsed = static_cast<std::uint16_t>(update_time(now) - ack.time_ms);
  reader.pace.add_sample(now, std::chrono::milliseconds{elapsed}, context_.config.ack_timeout / 2);
  reader.tries = 0;
  // It lacks the delta's base. A small map is sent whole, which works even if TCP is blocked.
  if (ack.lacks_map && reader.sent_delta && replicas_.own().bytes() < context_.packet_room) {
    reader.acked = {};
  }
  reader.next_at = now + reader.pace.pause();
  if (is_behind(member)) next_at_ = std::min(next_at_, reader.next_at);
}

void Publisher::owe_ack(MemberIndex member, std::uint16_t time_ms) {
  std::optional<std::uint16_t>& owed = readers_[member.value()].owed_ack;
  if (owed) return;
  owed = time_ms;
  acks_.push(member);
}

// --- Rounds

void Publisher::settle(TimePoint now) {
  pacer_.on_deadline(now);
  round_at_ = never;
  if (!round_.empty() || !replicas_.own().live) return;
  const bool has_news = greets_ || published_ != replicas_.own().stamp;
  const TimePoint due =
      std::max({has_news ? now : next_at_, last_round_ + update_round_gap, budget_.allows_from()});
  if (due > now) {
    round_at_ = due;
    return;
  }
  start_round(now);
  if (round_.empty()) round_at_ = next_at_;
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
  update_ = {};
  next_at_ = never;
  for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
    const MemberIndex member{slot};
    if (!is_behind(member)) continue;
    Reader& reader = readers_[slot];
    Replica::Support& support = replicas_[member].support;
    const bool capable = support == Replica::Support::yes;
    if (reader.next_at > now) {
      next_at_ = std::min(next_at_, reader.next_at);
    } else if (capable ? reader.tries < update_tries || reader.sent < published_
                       : reader.tries < greeting_tries) {
      round_.push(member);
    } else if (!capable) {
      support = Replica::Support::silent;
    }
  }
  if (!round_.empty()) last_round_ = now;
}

Duration Publisher::ack_timeout(const Reader& reader) const {
  const Duration least = std::chrono::milliseconds{25};
  const Duration measured =
      3 * std::max({probes_.round_trip(), context_.lateness, reader.pace.round_trip()});
  return std::max(least, std::min(measured, 2 * context_.config.ack_timeout));
}

// --- Packets

std::optional<Transmit> Publisher::poll(TimePoint now, MutableBytes out) {
  while (const auto member = acks_.pop()) {
    const auto time_ms = std::exchange(readers_[member->value()].owed_ack, std::nullopt);
    const Replica& replica = replicas_[*member];
    if (!replica.live) continue;
    const wire::UpdateAck ack{replicas_.sender(), replica.announced, time_ms.value_or(0),
                              replica.is_wanted()};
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
  const Stamp stamp = replicas_.own().stamp;
  if (update_.frame.record.stamp != stamp || update_.base != reader.acked) {
    build_update(reader.acked, std::min(out.size(), context_.packet_room));
  }
  context_.reporter.count(reader.sent == stamp ? Counter::state_updates_retransmitted
                                               : Counter::state_updates_sent);
  const bool is_notice = update_.frame.record.kind == wire::StateRecord::Kind::notice;
  budget_.spend(now, is_notice && reader.acked != Stamp{} ? notice_cost : 1);
  reader.sent = stamp;
  reader.sent_delta = update_.frame.record.kind == wire::StateRecord::Kind::delta;
  reader.next_at = now + ack_timeout(reader) * (1 << reader.tries);
  if (reader.tries < update_tries) ++reader.tries;
  next_at_ = std::min(next_at_, reader.next_at);
  const wire::StateSender self = replicas_.sender();
  update_.frame.endpoint = self.endpoint;
  update_.frame.record.owner = self.name;
  update_.frame.time_ms = update_time(now);
  return write(now, member, wire::state_bytes_of(update_.frame), out);
}

void Publisher::build_update(Stamp base, std::size_t room) {
  const Replica& own = replicas_.own();
  const wire::StateSender self = replicas_.sender();
  update_ = {base, {self.endpoint, {}, UINT16_MAX}};
  const auto take = [&](std::optional<wire::StateRecord> record) {
    if (!record) return false;
    update_.frame.record = *std::move(record);
    return wire::state_size_of(update_.frame) + state_nack_overhead <= room;
  };
  if (take(delta_of(self.name, own, base))) return;
  if (own.map && own.bytes() < room && take(snapshot_of(self.name, *own.map))) return;
  update_.frame.record = notice_of(self.name, own);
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
