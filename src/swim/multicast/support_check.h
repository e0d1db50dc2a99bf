// SupportCheck: tells a member without multicast from one that is unreachable, since neither sends
// acks. It pings the member, whose answer says whether it has multicast.
#pragma once

#include <chrono>

#include "swim/detector/probes.h"
#include "swim/multicast/recipients.h"
#include "swim/token_bucket.h"

namespace gossipod::swim {

class SupportCheck final : private ProbeOwner {
 public:
  SupportCheck(const Context& context, Probes& probes, Recipients& recipients)
      : context_{context}, probes_{probes}, recipients_{recipients} {}

  void on_overdue_ack(TimePoint now, const Recipient& recipient) {
    const bool unknown = !recipient.is_confirmed() && !recipient.lacks_multicast();
    if (!unknown || !recipient.is_live() || recipient.timeouts() % 2 == 0 || !rate_.take(now)) {
      return;
    }
    probes_.start(now, *this, recipient.who,
                  {.valid_for = 4 * context_.config.ack_timeout, .asks_support = true});
  }

 private:
  void on_ack(TimePoint /*now*/, const Probe& probe, TimePoint /*arrived*/,
              Bytes /*payload*/) override {
    if (probe.has_multicast) return;
    for (Recipient& one : recipients_.all()) {
      if (one.who == probe.target) one.on_answer_without_support();
    }
  }

  const Context& context_;
  Probes& probes_;
  Recipients& recipients_;
  TokenBucket rate_{256, std::chrono::milliseconds{2}};
};

}  // namespace gossipod::swim
