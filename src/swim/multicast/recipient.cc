#include "swim/multicast/recipient.h"

#include <chrono>
#include <utility>

#include "swim/common/formulas.h"
#include "swim/multicast/addressed_token.h"
#include "swim/multicast/serial_number.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

constexpr Duration ack_interval = 150ms;     // between ack requests while data flows
constexpr Duration poll_delay = 250ms;       // from the last request to a frame that only asks
// Between ack requests during repairs, or before the one that ends a full window.
constexpr std::uint32_t ack_frames_min = 6;
constexpr Duration ack_timeout_min = 15ms;
constexpr Duration shared_ack_timeout_min = 200ms;  // until the first frame is lost
constexpr Duration round_trip_max = 1s;
// The longest timeouts. They bound how late a member's return is noticed.
constexpr Duration live_backoff_max = 500ms;
constexpr Duration dead_backoff_max = 1s;
constexpr Duration notice_backoff_max = 2s;  // no message is left, so it can only get a notice
constexpr Duration unsupported_backoff_max = 20s;
// A dead member is owed the messages of one outage, each for its retention.
constexpr Duration dead_service = multicast_outage_max + multicast_retention;
// A live member that stops answering may have restarted as an older release.
constexpr Duration confirmation_timeout = 10s;
constexpr Duration stall_timeout = std::chrono::seconds{limits::multicast_stall_seconds};
constexpr MessageIndex gossiped_backlog_max = 4;  // for a silent member with multicast
// If even the shortest frames with data are lost, retransmissions continue at a low rate.
constexpr std::uint32_t fruitless_repairs_max = 8;

// The messages that have arrived before the last gap. It wraps around.
std::uint32_t arrived_count(const wire::AckFrame& ack) {
  MessageIndex count = ack.next;
  MessageIndex previous_end = ack.next;
  for (const wire::Gap& gap : ack.missing()) {
    count += gap.begin.index - std::exchange(previous_end, gap.end.index);
  }
  return static_cast<std::uint32_t>(count);
}

}  // namespace

Recipient::Recipient(IdentityRef member, std::uint32_t id, Start start, Duration initial_timeout)
    : who{std::move(member)},
      token_{id},
      wire_token_{addressed_token(id, who->name())},
      start_{start},
      fresh_{start.index},
      stable_sent_{start.index},
      complete_sent_{start.index},
      initial_timeout_{initial_timeout} {}

// --- Membership

void Recipient::on_join(TimePoint now) {
  live_ = served_ = true;
  awaits_ack_ = ends_with_silence_ = false;
  support = {};
  timeouts_ = fruitless_repairs_ = 0;
  timer_ = never;
  progress_at_ = now;
  answered_ = serial_;
  path_.forget_unanswered();
  poll_due_ = fresh_.index > acked_;
}

void Recipient::on_gone(TimePoint since, bool left) {
  ends_with_silence_ = left && !is_silent();
  served_ = !lacks_multicast();
  live_ = confirmed_ = false;
  window_ = initial_window;
  gone_since_ = since;
}

void Recipient::on_row(const Row& member) {
  const bool unsupported = member.compares == Row::Compares::no;
  // It may have been upgraded.
  if (member.incarnation != incarnation_ || (is_probably_unsupported() && !unsupported)) {
    support = {};
  }
  incarnation_ = member.incarnation;
  compares_ = member.compares;
}

bool Recipient::holds_window(TimePoint now) const {
  // Elapsed time alone proves nothing, because this process may have been suspended.
  const bool unresponsive = is_silent() || fruitless_repairs_ >= fruitless_repairs_max;
  return live_ && !lacks_multicast() && !(unresponsive && now - progress_at_ >= stall_timeout);
}

bool Recipient::answers(TimePoint now) const {
  return live_ && confirmed_ && !(is_silent() && now - first_requested_at_ >= stall_timeout);
}

bool Recipient::is_catching_up(TimePoint now) const {
  return served_ && now - progress_at_ < multicast_retention;
}

// --- Input

bool Recipient::has_token_of(const wire::AckFrame& ack) const {
  return ack.addressed && ack.token == ack_token(token_, who->name());
}

std::optional<PathFeedback> Recipient::on_ack(TimePoint now, AckContext context,
                                              const wire::AckFrame& ack, const SendWindow& window,
                                              std::size_t packet_bytes) {
  if (!is_at_or_after(serial_, ack.serial)) return std::nullopt;
  // A restarted member would discard the rest of its predecessor's backlog.
  const MessageIndex first_new = ack.old ? window.first_new(*ack.old) : 0;
  const MessageIndex next = std::clamp(ack.next, first_new, window.end());
  const Position arrived = std::min(ack.arrived_to(), Position{window.end()});
  const bool progressed = next > acked_ || arrived > arrived_to_;
  arrived_to_ = std::max(arrived_to_, arrived);
  if (progressed) {
    acked_ = std::max(acked_, next);
    if (fresh_.index < acked_) fresh_ = {acked_};
    progress_at_ = now;
    fruitless_repairs_ = 0;
  }
  // If only the empty request after a timeout is answered, the progress may be a peer's work.
  const bool frames_arrive = progressed && timeouts_ == 0;
  if (frames_arrive) frame_size_.on_progress();
  if (!served_ || !is_at_or_after(ack.serial, answered_)) return std::nullopt;
  const Duration elapsed =
      std::chrono::milliseconds{static_cast<std::uint16_t>(wire_time(now) - ack.time_ms)};
  measure(elapsed);
  const Duration waited = now - context.arrived;
  const std::uint32_t count = arrived_count(ack);
  const PathWindow::Ack answer{
      .sent_at = now - elapsed,
      .round_trip = waited <= elapsed ? elapsed - waited : elapsed,
      .answered = ack.serial - answered_,
      .in_flight = serial_ - answered_,
      .lost_frames = ack.relayed ? std::nullopt : std::optional{ack.lost_frames},
      .active_since = context.active_since,
      .random_loss = context.random_loss,
      .is_shared = context.is_shared,
      .follows_timeout = timeouts_ > 0,
      .follows_outage = is_silent(),
      .shows_progress = progressed,
      .fills_gaps = std::exchange(arrived_count_, count) != count};
  // After a timeout, the short trials of other routes repeat the last serial.
  if (timeouts_ == 0 && ack.serial != answered_) frame_size_.on_arrival(ack.serial);
  if (!ack.relayed) unit_loss_.on_ack(now, ack.serial, ack.lost_frames);
  if (repairs_.settle(ack) && !frames_arrive) count_failure(now, packet_bytes);
  confirmed_ = true;
  is_shared_ = context.is_shared;
  has_lost_frames_ = has_lost_frames_ || ack.lost_frames != 0 || ack.relayed;
  support = {};
  timeouts_ = 0;
  answered_ = ack.serial;
  window_ = std::max<std::uint32_t>(ack.window, 1);
  if (is_at_or_after(ack.serial, last_request_)) awaits_ack_ = false;
  if (now >= repair_from_) repairs_.plan(ack, fresh_, ack.serial == serial_);
  if (awaits_ack_) {
    first_requested_at_ = last_requested_at_;
    timer_ = now + timeout(window);
  } else {
    schedule_poll(now, window);
  }
  auto feedback = path_.on_ack(now, answer);
  if (feedback) feedback->member = token_;
  const Duration pause = path_.pause(round_trip_);
  if (pause > Duration{0}) paused_until_ = std::min(paused_until_, now + pause);
  return feedback;
}

void Recipient::measure(Duration sample) {
  // The limit keeps a stall of the member from delaying later repairs for long.
  sample = std::min(sample, round_trip_max);
  // It rises faster than it falls, because a timeout that is too short causes needless requests.
  if (round_trip_ < Duration{0}) {
    round_trip_ = sample;
  } else {
    round_trip_ += (sample - round_trip_) / (sample > round_trip_ ? 2 : 4);
  }
}

void Recipient::count_failure(TimePoint now, std::size_t packet_bytes) {
  if (frame_size_.on_failure(now, packet_bytes)) {
    fruitless_repairs_ = 0;
    repairs_ = {};
    path_.on_shorter_frames(now);
  } else if (++fruitless_repairs_ >= fruitless_repairs_max) {
    fruitless_repairs_ = fruitless_repairs_max;
    repair_from_ = now + poll_delay;
  }
}

bool Recipient::on_deadline(TimePoint now, const SendWindow& window) {
  served_ = served_ && (live_ || now - gone_since_ < dead_service);
  if (ends_with_silence_ && (is_silent() || acked_ == window.end())) served_ = false;
  if (!served_) repairs_ = {};
  lacks_many_ = window.end() > needs_from() + gossiped_backlog_max;
  if (paused_until_ <= now) paused_until_ = never;
  if (poll_due_ || !served_) {
    timer_ = never;  // the request will set it
    return false;
  }
  // The timeout depends on the window. An older release never answers, so once no message is left
  // for it, the requests become ever rarer.
  if (awaits_ack_ && !confirmed_ && is_silent()) {
    const bool rare = window.empty() && lacks_multicast();
    const Duration rarely = rare ? (last_requested_at_ - first_requested_at_) / 2 : 0s;
    timer_ = last_requested_at_ + std::max(timeout(window), rarely);
  }
  if (timer_ > now) return false;
  timer_ = never;
  if (awaits_ack_) ++timeouts_;
  const bool long_silent = is_silent() && now - first_requested_at_ >= confirmation_timeout;
  if (long_silent || (timeouts_ >= 2 && is_probably_unsupported())) confirmed_ = false;
  poll_due_ = true;
  return awaits_ack_;
}

Duration Recipient::timeout(const SendWindow& window) const {
  // The requests of several senders could by themselves overload the path.
  const Duration pause = path_.is_overloaded() ? path_.pause(round_trip_) : Duration{0};
  // On a path without loss, a late ack is more likely to wait behind their frames.
  const Duration margin =
      is_shared_ && !has_lost_frames_ ? shared_ack_timeout_min : ack_timeout_min;
  const Duration first =
      round_trip_ < Duration{0} ? initial_timeout_ : 2 * round_trip_ + margin + pause;
  // It doubles with every second timeout, because loss is likelier than congestion.
  const bool fast = is_probably_unsupported() && !confirmed_;
  const std::uint32_t doublings = std::min(fast ? 3 + timeouts_ : timeouts_ / 2, 16U);
  Duration most = live_ ? live_backoff_max : dead_backoff_max;
  if (window.empty()) most = notice_backoff_max;
  if (lacks_multicast()) most = unsupported_backoff_max;
  const Duration backoff = std::min(first * (1 << doublings), most);
  // A pause of the member inflates the round-trip time, which must not delay the search for a
  // route.
  return timeouts_ > 0 && round_trip_ >= Duration{0} ? backoff : std::max(first, backoff);
}

void Recipient::schedule_poll(TimePoint now, const SendWindow& window) {
  const bool outstanding = acked_ < std::max(fresh_.index, window.begin()) || answered_ != serial_;
  timer_ = outstanding && acked_ < window.end()
               ? std::max(last_requested_at_ + poll_delay, now + ack_timeout_min)
               : never;
}

// --- Output

bool Recipient::is_window_open() const {
  // Behind a long queue, empty requests alone can fill a small window for good.
  const bool has_only_requests =
      confirmed_ && timeouts_ == 0 && is_at_or_after(answered_, last_open_);
  return (has_only_requests || serial_ - answered_ < window_frames()) && paused_until_ == never;
}

MessageIndex Recipient::send_from(const SendWindow& window) const {
  return std::max(needs_from(), window.begin());
}

MessageIndex Recipient::send_limit(const SendWindow& window, MessageIndex released) const {
  return std::min(released, send_from(window) + limits::multicast_reorder_max);
}

bool Recipient::has_frame(const SendWindow& window, MessageIndex released) const {
  if (!served_) return false;
  if (poll_due_ || stable_due_) return true;
  if (paused_until_ != never) return false;
  const bool unsent = fresh_.index < send_limit(window, released);
  if (is_window_open()) return unsent || !repairs_.empty();
  return !awaits_ack_ && (unsent || !repairs_.empty());  // only an ack can open it
}

void Recipient::announce_stable(MessageIndex stable, bool complete) {
  const bool is_news = (complete ? complete_sent_ : stable_sent_) < stable;
  if (confirmed_ && acked_ == stable && is_news) stable_due_ = true;
}

void Recipient::describe(TimePoint now, wire::DataFrame& header, const SendWindow& window) const {
  header.addressed = true;
  header.token = wire_token_;
  header.serial = serial_;
  header.time_ms = wire_time(now);
  header.base = acked_;
  header.to_newcomer = acked_ < start_.index;
  header.floor = header.to_newcomer ? start_.index : std::max(acked_, window.begin());
  header.lost_age_ms = to_wire_milliseconds(
      now - (header.to_newcomer ? start_.previous_accepted : window.last_dropped()));
  header.sent = std::max(fresh_.index, header.floor);
  header.stable = std::min(header.stable, acked_);
}

std::size_t Recipient::write(TimePoint now, wire::FrameWriter& frame, wire::DataFrame header,
                             const SendWindow& window, MessageIndex released) {
  const bool idle = acked_ == fresh_.index && fresh_.offset == 0 && !awaits_ack_;
  if (idle) progress_at_ = now;
  // After a timeout the request is empty, because the path may drop longer frames.
  const bool open = is_window_open() && !(poll_due_ && timeouts_ > 0);
  ++serial_;
  if (open) last_open_ = serial_;
  const bool must_ask = std::exchange(header.wants_ack, false);
  if (fresh_.index < window.begin()) fresh_ = {window.begin()};
  describe(now, header, window);
  stable_sent_ = header.stable;
  if (header.coverage == wire::Coverage::complete) complete_sent_ = header.stable;
  frame.write(header);

  const MessageIndex first = send_from(window);
  const bool probes = frame_size_.is_probe(now, serial_);
  const bool repairs = open && !probes && !repairs_.empty();
  const std::size_t retransmitted =
      repairs ? repairs_.write(now, frame, serial_, window, first) : 0;
  const MessageIndex limit = send_limit(window, released);
  if (open && probes) {
    Position copy{first};
    add_messages(now, frame, window, copy, limit);
  } else if (open && repairs_.empty()) {
    add_messages(now, frame, window, fresh_, limit);
  }

  stable_due_ = false;
  const bool polls = std::exchange(poll_due_, false);
  if (acked_ >= released && !polls) {  // it only announces `stable`
    answered_ = serial_;
    path_.forget_unanswered();
    return 0;
  }
  const std::uint32_t unasked = serial_ - last_request_;
  // During repairs, frequent requests make it unlikely that every ack is lost, which would cost a
  // timeout. With a full window, they free its last frames a round trip sooner.
  const bool asks_often = repairs_.is_active() || !is_window_open();
  const bool is_due = must_ask || (repairs && repairs_.empty()) || (!confirmed_ && !awaits_ack_) ||
                      last_requested_at_ <= now - ack_interval || 2 * unasked >= window_frames() ||
                      (asks_often && unasked >= ack_frames_min);
  // A probe is likely to be lost, so its request does not take the place of a regular one.
  if (probes) frame.request_ack();
  if (polls || !open || (is_due && !probes)) {
    frame.request_ack();
    on_request(now, window);
  } else if (!awaits_ack_) {
    schedule_poll(now, window);
  }
  return retransmitted;
}

void Recipient::add_messages(TimePoint now, wire::FrameWriter& frame, const SendWindow& window,
                             Position& position, MessageIndex limit) {
  while (position.index < limit && window[position.index].add_to(frame, now, position)) {
  }
}

void Recipient::on_request(TimePoint now, const SendWindow& window) {
  last_request_ = serial_;
  last_requested_at_ = now;
  if (!awaits_ack_) first_requested_at_ = now;
  if (!awaits_ack_ || timer_ == never) timer_ = now + timeout(window);
  awaits_ack_ = true;
}

}  // namespace gossipod::swim
