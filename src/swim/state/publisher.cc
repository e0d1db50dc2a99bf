#include "swim/state/publisher.h"

#include <algorithm>
#include <utility>

#include "swim/common/formulas.h"
#include "swim/common/trace.h"
#include "swim/state/records.h"
#include "wire/codec.h"

namespace gossipod::swim {
namespace {

constexpr std::uint8_t greeting_tries = 3;
constexpr std::uint8_t update_timeouts_max = 5;  // then the reader must show that it is reachable
constexpr std::uint8_t long_backoff_timeouts = 4;
constexpr std::uint8_t update_window = 6;  // random loss rarely leaves so many in a row unanswered
// Updates that are closer together count as one, or frequent writes would fill the window often.
constexpr Duration update_window_gap = std::chrono::milliseconds{5};
// Heavy loss does fill the window at times. New writes then go out at this gap, for a while.
constexpr Duration full_window_gap = std::chrono::milliseconds{100};
constexpr Duration full_window_patience = std::chrono::seconds{2};
// After that they go out at this gap, because an outage can end at any time.
constexpr Duration silent_reader_gap = std::chrono::milliseconds{250};
// After this silence, every second transmission is short, because the path may drop long datagrams.
constexpr Duration short_update_delay = std::chrono::milliseconds{150};
// The first short one waits no longer, because the last round trip may have included a stall.
constexpr Duration short_update_delay_max = std::chrono::milliseconds{400};
constexpr std::uint64_t notice_cost = 5;  // in packets, because it causes a TCP connection
constexpr std::size_t state_nack_overhead = 13;

}  // namespace

void Publisher::greet(MemberIndex member) {
  readers_.resize(replicas_.slots());
  Reader& reader = readers_[member.value()];
  reader = {.owed_request = reader.owed_request, .owed_ack = reader.owed_ack};
  greets_ = true;
}

void Publisher::resume(MemberIndex member) {
  Reader& reader = readers_[member.value()];
  if (!std::exchange(reader.given_up, false) && reader.timeouts < long_backoff_timeouts) return;
  reader.retry_at = {};
  reader.timeouts = std::min<std::uint8_t>(reader.timeouts, update_timeouts_max - 1);
  greets_ = true;
}

void Publisher::on_ack(TimePoint now, MemberIndex member, const wire::UpdateAck& ack) {
  if (ack.stamp == Stamp{}) return on_request(now, member, ack.held);
  if (ack.stamp > replicas_.own().stamp) return;
  Reader& reader = readers_[member.value()];
  if (ack.stamp <= reader.acked) return;
  reader.acked = ack.stamp;
  const auto elapsed = static_cast<std::uint16_t>(wire_time(now) - ack.time_ms);
  reader.pace.add_sample(now, std::chrono::milliseconds{elapsed}, context_.config.ack_timeout / 2);
  reader.unanswered = reader.timeouts = 0;
  reader.given_up = false;
  reader.paused_until = now + pause_of(reader);
  reader.retry_at = std::min(reader.retry_at, now + ack_timeout(reader));
  // It lacks the delta's base. A small map is sent whole, which works even if TCP is blocked.
  if (ack.lacks_map && ack.stamp >= reader.sent && reader.sent_delta &&
      replicas_.own().bytes() < context_.packet_room) {
    reader.acked = {};
    reader.retry_at = now;
  }
  if (is_behind(member)) next_at_ = std::min(next_at_, due_at(member));
}

void Publisher::on_request(TimePoint now, MemberIndex member, Stamp held) {
  if (!replicas_.own().live || held >= replicas_.own().stamp) return;
  build_update(held, context_.packet_room);
  if (update_.frame.record.kind == wire::StateRecord::Kind::notice) return;
  Reader& reader = readers_[member.value()];
  reader.acked = held;
  reader.retry_at = now;
  reader.unanswered = reader.timeouts = 0;
  next_at_ = std::min(next_at_, due_at(member));
}

void Publisher::owe_ack(MemberIndex member, std::uint16_t time_ms) {
  std::optional<std::uint16_t>& owed = readers_[member.value()].owed_ack;
  if (owed) return;
  owed = time_ms;
  acks_.push(member);
}

void Publisher::request_update(MemberIndex member) {
  if (!std::exchange(readers_[member.value()].owed_request, true)) acks_.push(member);
}

// --- Rounds

void Publisher::settle(TimePoint now) {
  pacer_.on_deadline(now);
  paces_ = replicas_.load().is_high(now);
  round_at_ = never;
  if (!round_.empty() || !replicas_.own().live) return;
  const bool has_news = greets_ || published_ != replicas_.own().stamp;
  const TimePoint due =
      std::max({has_news ? now : next_at_, rounds_.allows_from(), budget_.allows_from()});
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

// True if the member gets the newest stamp without waiting for an ack or a timeout.
bool Publisher::sends_ahead(MemberIndex member) const {
  const Reader& reader = readers_[member.value()];
  return reader.sent < replicas_.own().stamp &&
         reader.unanswered < (keeps_up(member) ? update_window : 1);
}

bool Publisher::keeps_up(MemberIndex member) const {
  return replicas_.is_capable_peer(member) && pause_of(readers_[member.value()]) == Duration{0};
}

TimePoint Publisher::due_at(MemberIndex member) const {
  const Reader& reader = readers_[member.value()];
  if (sends_ahead(member)) return reader.paused_until;
  const bool is_silent = reader.sent_at - reader.silent_since >= full_window_patience;
  const bool hurries = reader.sent < replicas_.own().stamp && keeps_up(member);
  const TimePoint news_at =
      hurries ? reader.sent_at + (is_silent ? silent_reader_gap : full_window_gap) : never;
  return std::max(reader.paused_until, std::min(reader.retry_at, news_at));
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
    reader.given_up = replicas_.is_capable_peer(member)
                          ? reader.timeouts >= update_timeouts_max && reader.sent == published_
                          : reader.unanswered >= greeting_tries;
    if (reader.given_up) continue;
    if (const TimePoint due = due_at(member); due > now) {
      next_at_ = std::min(next_at_, due);
    } else {
      round_.push(member);
    }
  }
  if (!round_.empty()) rounds_.spend(now, 1);
}

Duration Publisher::ack_timeout(const Reader& reader) const {
  const Duration least = std::chrono::milliseconds{25};
  // The probes' estimate includes their repetitions, so loss inflates it.
  const Duration round_trip = reader.pace.round_trip().value_or(observed_.round_trip);
  const Duration measured = 3 * std::max(round_trip, context_.lateness);
  return std::max(least, std::min(measured, 2 * context_.config.ack_timeout));
}

// --- Packets

std::optional<Transmit> Publisher::poll(TimePoint now, MutableBytes out) {
  while (const auto member = acks_.pop()) {
    if (auto transmit = write_ack(now, *member, out)) return transmit;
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

std::optional<Transmit> Publisher::write_ack(TimePoint now, MemberIndex member, MutableBytes out) {
  Reader& reader = readers_[member.value()];
  const Replica& replica = replicas_[member];
  wire::UpdateAck ack{.reader = replicas_.sender(), .lacks_map = replica.is_wanted()};
  if (const auto time_ms = std::exchange(reader.owed_ack, std::nullopt)) {
    ack.stamp = replica.announced;
    ack.time_ms = *time_ms;
  } else {
    reader.owed_request = false;
    if (replica.map) ack.held = replica.stamp;
  }
  return replica.live ? write(now, member, wire::encoded_bytes(ack), out) : std::nullopt;
}

std::optional<Transmit> Publisher::write_update(TimePoint now, MemberIndex member,
                                                MutableBytes out) {
  Reader& reader = readers_[member.value()];
  const Stamp stamp = replicas_.own().stamp;
  const Duration timeout = ack_timeout(reader);
  if (reader.unanswered == 0) reader.silent_since = now;
  if (!sends_ahead(member) && reader.timeouts < update_timeouts_max) ++reader.timeouts;
  const bool counts = now - reader.silent_since >= reader.unanswered * update_window_gap;
  if (counts && reader.unanswered < update_window) ++reader.unanswered;
  const Duration patience = std::clamp(timeout, short_update_delay, short_update_delay_max);
  reader.sent_short = !reader.sent_short && now - reader.silent_since >= patience;
  const std::size_t room = context_.packet_room;
  const std::size_t short_room =
      room - std::min(room, context_.config.packet_bytes - limits::packet_bytes_min);
  build_update(reader.acked, std::min(out.size(), reader.sent_short ? short_room : room));
  context_.reporter.count(reader.sent == stamp ? Counter::state_updates_retransmitted
                                               : Counter::state_updates_sent);
  const bool is_notice = update_.frame.record.kind == wire::StateRecord::Kind::notice;
  budget_.spend(now, is_notice && reader.acked != Stamp{} ? notice_cost : 1);
  reader.sent = stamp;
  reader.sent_at = now;
  reader.sent_delta = update_.frame.record.kind == wire::StateRecord::Kind::delta;
  reader.retry_at = now + timeout * (1 << reader.timeouts);
  const TimePoint shorten_at = reader.silent_since + patience;
  if (update_.bytes > short_room) {
    reader.retry_at = std::min(reader.retry_at, now < shorten_at ? shorten_at : now + patience);
  }
  next_at_ = std::min(next_at_, reader.retry_at);
  const wire::StateSender self = replicas_.sender();
  update_.frame.endpoint = self.endpoint;
  update_.frame.record.owner = self.name;
  update_.frame.time_ms = wire_time(now);
  return write(now, member, wire::encoded_bytes(update_.frame), out);
}

void Publisher::build_update(Stamp base, std::size_t room) {
  const Replica& own = replicas_.own();
  if (update_.frame.record.stamp == own.stamp && update_.base == base && update_.room == room)
    return;
  const wire::StateSender self = replicas_.sender();
  update_ = {base, room, {self.endpoint, {}, UINT16_MAX}};
  const auto take = [&](std::optional<wire::StateRecord> record) {
    if (!record) return false;
    update_.frame.record = *std::move(record);
    update_.bytes = wire::encoded_size(update_.frame) + state_nack_overhead;
    return update_.bytes <= room;
  };
  if (take(delta_of(self.name, own, base))) return;
  if (own.map && own.bytes() < room && take(snapshot_of(self.name, *own.map))) return;
  take(notice_of(self.name, own));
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
