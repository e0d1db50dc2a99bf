// StreamFallback: moves a member's packets to a TCP connection if datagrams do not reach it.
//
// It first asks with a TCP ping whether the member accepts such connections, because memberlist
// would log an error for one. Then it sends a series of pings, because a path that only loses some
// packets is better used with UDP. The link returns to UDP by itself.
//
// Threads: not thread-safe. Allocates only while a member is in doubt.
#pragma once

#include <vector>

#include "swim/unicast/probes.h"

namespace gossipod::swim {

struct StreamFallbackParts : NodeView {
  Transmitter& transmitter_;
  Exchanges& exchanges_;
  Probes& probes_;
  const History& history_;
};

class StreamFallback final : private StreamFallbackParts, private StreamOwner, private ProbeOwner {
 public:
  explicit StreamFallback(const StreamFallbackParts& parts) : StreamFallbackParts{parts} {}

  void on_doubt(TimePoint now, const Context::PathDoubt& doubt);
  // Handles a TCP ping that asks for a packet connection. Returns true if this node accepts one.
  [[nodiscard]] bool on_request(TimePoint now, const Endpoint& from, const wire::Ping& ping);

 private:
  struct Question {
    Endpoint to;
    StreamId stream;
    TimePoint asked_at;
    bool is_open = true;
  };

  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;
  void on_timeout(TimePoint now, const Probe& probe) override;
  void on_opened(const Exchange& exchange) override;
  void on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) override;
  void on_closed(TimePoint now, const Exchange& exchange, const Error* why) override;

  void ask(TimePoint now, const IdentityRef& who);
  void test_udp(TimePoint now, const IdentityRef& who, Duration round_trip);
  void connect(TimePoint now, const IdentityRef& who);
  void use_connection(const Identity& who) const {
    context_.use_connection(who.endpoint(), history_.round_trip(who.name()));
  }

  std::vector<Question> questions_;         // open or recent
  std::vector<Endpoint> tested_;            // by test_udp(), at this moment
  TimePoint passed_at_ = TimePoint::min();  // the last test
};

}  // namespace gossipod::swim
