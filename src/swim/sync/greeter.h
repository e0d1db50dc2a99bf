// Greeter: rejoins through a lost member. Another cluster may have reused its address, so it must
// first answer a TCP ping for its name.
#pragma once

#include "swim/sync/push_pull.h"

namespace gossipod::swim {

struct GreeterParts {
  Context& context_;
  Exchanges& exchanges_;
  PushPull& push_pull_;
};

class Greeter final : private GreeterParts, private StreamOwner {
 public:
  explicit Greeter(const GreeterParts& parts) : GreeterParts{parts} {}

  void greet(TimePoint now, const IdentityRef& lost) {
    const SequenceNumber sequence{static_cast<std::uint32_t>(context_.rng.next())};
    exchanges_.open(now + context_.config.stream_timeout,
                    {.owner = this, .peer = lost, .sequence = sequence, .peer_down = true});
  }

 private:
  void on_opened(const Exchange& exchange) override {
    exchanges_.send(exchange.stream, exchanges_.ping_for(exchange));
  }
  void on_reply(TimePoint now, const Exchange& exchange,
                const wire::StreamMessage& reply) override {
    exchanges_.finish(exchange.stream);
    if (!exchanges_.read_ack(now, exchange, reply)) {
      return push_pull_.report_failure(now, exchange, unexpected_reply(reply));
    }
    push_pull_.join(now, {exchange.to, exchange.peer->name()});
  }
  void on_closed(TimePoint now, const Exchange& exchange, const Error* why) override {
    push_pull_.report_failure(now, exchange, missing_reply(why));
  }
};

}  // namespace gossipod::swim
