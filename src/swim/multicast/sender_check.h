// SenderCheck: decides whether an ack of an older release comes from the member. Such a process
// acknowledges frames for any name, but answers only pings for its own, which take the ack's route.
//
// The ack drives repairs and the window if the member has answered a ping shortly before it. Its
// messages count as received only if the member also answers the ping that the ack causes.
#pragma once

#include <chrono>
#include <functional>
#include <utility>

#include "swim/multicast/recipients.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

class SenderCheck final : private ProbeOwner {
 public:
  // The recipient has the messages before that index, and may have a frame due.
  using OnVerified = std::function<void(TimePoint, Recipient&, MessageIndex)>;

  SenderCheck(Probes& probes, Recipients& recipients, OnVerified on_verified)
      : probes_{probes}, recipients_{recipients}, on_verified_{std::move(on_verified)} {}

  // `relay` is the member that has forwarded the ack, if any.
  [[nodiscard]] bool accepts(TimePoint now, Recipient& recipient, const wire::AckFrame& ack,
                             const IdentityRef& relay) {
    Recipient::Trust& trust = recipient.trust;
    if (ack.addressed) {
      trust = {};
      return true;
    }
    const bool is_trusted = now < trust.until;
    const bool is_due = ack.next > recipient.acked() || trust.until <= now + trust_period / 2;
    const bool has_route = recipient.is_served() && ack.relayed == static_cast<bool>(relay);
    if (is_due && has_route && trust.pinged_at <= now - ping_gap) {
      trust.pinged_at = now;
      probes_.start(now, *this, recipient.who,
                    {.valid_for = trust_period / 2,
                     .owner_data = is_trusted ? ack.next : 0,
                     .only_through = relay});
    }
    return is_trusted;
  }

 private:
  static constexpr Duration trust_period = std::chrono::seconds{4};
  static constexpr Duration ping_gap = std::chrono::milliseconds{10};

  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes /*payload*/) override {
    for (Recipient& one : recipients_.all()) {
      if (one.who != probe.target) continue;
      if (std::exchange(one.trust.until, arrived + trust_period) <= now) {
        one.request_ack();  // the last one was ignored
        one.trust.pinged_at = TimePoint::min();
      }
      return on_verified_(now, one, probe.plan.owner_data);
    }
  }

  Probes& probes_;
  Recipients& recipients_;
  OnVerified on_verified_;
};

}  // namespace gossipod::swim
