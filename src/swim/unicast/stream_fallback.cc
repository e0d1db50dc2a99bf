#include "swim/unicast/stream_fallback.h"

#include <algorithm>
#include <chrono>

namespace gossipod::swim {
namespace {

constexpr std::ptrdiff_t open_questions_max = 64;
constexpr Duration question_gap = std::chrono::seconds{1};  // for one member
constexpr Duration question_patience = std::chrono::seconds{2};
// Each test has enough pings for a lossy path, and waits long enough for a congested one.
constexpr Duration test_time_min = std::chrono::seconds{1};
constexpr int test_pings = 32;
// A longer round trip of the question is probably a pause or an outage that has just ended.
constexpr Duration test_time_max = std::chrono::seconds{2};
// If UDP has recently passed a test, the next doubt is probably due to packet loss too.
constexpr Duration loss_memory = std::chrono::seconds{10};
constexpr std::uint64_t is_test = 1;  // ProbePlan::owner_data

}  // namespace

void StreamFallback::on_doubt(TimePoint now, const Context::PathDoubt& doubt) {
  if (!context_.use_connection) return;
  // Without UDP, it shows that a new connection is faster than the one that carries the packets.
  if (!context_.falls_back()) return use_connection(*doubt.who);
  if (doubt.evidence == Context::PathDoubt::Evidence::answered) {
    if (std::erase(tested_, doubt.who->endpoint()) > 0) passed_at_ = now;
    return probes_.cancel(*this, doubt.who->name());
  }
  if (history_.patience(doubt.who->name()) > Duration{0}) return;  // UDP is only slow
  if (doubt.evidence != Context::PathDoubt::Evidence::none) return ask(now, doubt.who);
  if (probes_.is_waiting_for(doubt.who->name())) return;
  const Duration timeout = context_.config.ack_timeout;
  probes_.start(now, *this, doubt.who, {.timeout = timeout, .repeat_after = timeout / 2});
}

void StreamFallback::ask(TimePoint now, const IdentityRef& who) {
  if (who->versions().protocol_max < first_protocol_with_stream_pings) return;
  std::erase_if(questions_, [&](const Question& one) {
    return !one.is_open && one.asked_at + question_gap <= now;
  });
  const auto open = std::ranges::count(questions_, true, &Question::is_open);
  if (open >= open_questions_max || std::ranges::contains(tested_, who->endpoint())) return;
  // TCP repeats a lost request to connect after 1 s, but then too rarely, and a proxy may have
  // accepted it while no process was running. So short attempts accompany a long one. That needs
  // two round trips, but must not keep the other members' questions waiting.
  Duration timeout = std::max(question_patience, 4 * context_.config.ack_timeout);
  if (open < open_questions_max / 4) timeout = std::max(timeout, context_.config.stream_timeout);
  for (const Question& earlier : questions_) {
    if (earlier.to != who->endpoint()) continue;
    if (!earlier.is_open || now < earlier.asked_at + question_patience) return;
    timeout = question_patience;
  }
  const StreamId stream = exchanges_.open(
      now + timeout,
      {.owner = this, .peer = who, .sequence = transmitter_.next_sequence(), .peer_down = true});
  questions_.push_back({who->endpoint(), stream, now});
}

void StreamFallback::on_opened(const Exchange& exchange) {
  wire::Ping ping = exchanges_.ping_for(exchange);
  ping.framing = 1;
  exchanges_.send(exchange.stream, ping);
}

void StreamFallback::on_reply(TimePoint now, const Exchange& exchange,
                              const wire::StreamMessage& reply) {
  exchanges_.finish(exchange.stream);
  on_closed(now, exchange, nullptr);
  const wire::Ack* const ack = exchanges_.read_ack(now, exchange, reply);
  const auto question = std::ranges::find(questions_, exchange.stream, &Question::stream);
  if (ack == nullptr || ack->framing == 0 || question == questions_.end()) return;
  test_udp(now, exchange.peer, now - question->asked_at);
}

void StreamFallback::on_closed(TimePoint /*now*/, const Exchange& exchange, const Error* /*why*/) {
  const auto question = std::ranges::find(questions_, exchange.stream, &Question::stream);
  if (question != questions_.end()) question->is_open = false;
}

void StreamFallback::test_udp(TimePoint now, const IdentityRef& who, Duration round_trip) {
  if (std::ranges::count(tested_, who->endpoint()) > 0) return;
  tested_.push_back(who->endpoint());
  const Duration timeout = std::clamp(round_trip, test_time_min, test_time_max);
  const Duration extra = now < passed_at_ + loss_memory ? test_time_min / 2 : Duration{0};
  probes_.start(now, *this, who,
                {.timeout = timeout + extra,
                 .repeat_after = timeout / test_pings,
                 .repeat_max = timeout / test_pings,
                 .owner_data = is_test,
                 .is_short = true});
}

void StreamFallback::on_ack(TimePoint now, const Probe& probe, TimePoint /*arrived*/,
                            Bytes /*payload*/) {
  if (probe.plan.owner_data != is_test) return;
  std::erase(tested_, probe.target->endpoint());
  passed_at_ = now;
}

void StreamFallback::on_timeout(TimePoint now, const Probe& probe) {
  if (probe.plan.owner_data != is_test) return ask(now, probe.target);
  std::erase(tested_, probe.target->endpoint());
  connect(now, probe.target);
}

// The member uses the connection too, once a valid packet has arrived on it.
void StreamFallback::connect(TimePoint now, const IdentityRef& who) {
  use_connection(*who);
  probes_.start(now, *this, who, {.valid_for = context_.config.stream_timeout});
}

bool StreamFallback::on_request(TimePoint now, const Endpoint& from, const wire::Ping& ping) {
  // A proxy that routes by the label would not know where a packet connection belongs.
  if (!context_.use_connection || context_.config.skip_inbound_label_check) return false;
  // The link does not answer on a connection from another address, as through a proxy.
  const auto member = table_.find(ping.source_node);
  if (member && *member != context_.self && context_.falls_back() &&
      table_[*member].identity->endpoint().ip != from.ip) {
    test_udp(now, table_[*member].identity, {});
  }
  return true;
}

}  // namespace gossipod::swim
