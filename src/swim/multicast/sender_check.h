// SenderCheck: decides whether an ack of an older release comes from the member. Such a process
// acknowledges frames for any name, but answers only pings for its own. So its acks count for a
// short time after the member has answered a ping on the same route.
#pragma once

#include <chrono>
#include <functional>
#include <utility>

#include "swim/detector/probes.h"
#include "swim/multicast/recipients.h"

namespace gossipod::swim {

class SenderCheck final : private ProbeOwner {
 public:
  using Callback = std::function<void(Recipient&)>;

  // `on_frame_due` is called when a recipient must be asked to repeat an ack that did not count.
  SenderCheck(Probes& probes, Recipients& recipients, Callback on_frame_due)
      : probes_{probes}, recipients_{recipients}, on_frame_due_{std::move(on_frame_due)} {}

  // `relay` is the member that has forwarded the ack, if any.
  [[nodiscard]] bool accepts(TimePoint now, Recipient& recipient, const wire::AckFrame& ack,
                             const IdentityRef& relay) {
    Recipient::Trust& trust = recipient.trust;
    if (ack.addressed) {
      trust = {};
      return true;
    }
    // Renewing early keeps steady traffic from waiting for the ping.
    const bool is_due = trust.until <= now + trust_period / 2 && trust.pinged_at <= now - ping_gap;
    if (is_due && recipient.is_served() && ack.relayed == static_cast<bool>(relay)) {
      trust.pinged_at = now;
      probes_.start(now, *this, recipient.who, {.valid_for = trust_period, .only_through = relay});
    }
    return now < trust.until;
  }

 private:
  // Too short for the member to be upgraded, and for a third process to take its address.
  static constexpr Duration trust_period = std::chrono::seconds{2};
  static constexpr Duration ping_gap = std::chrono::milliseconds{10};

  // The ack that caused the ping is not used, because the address may have changed hands since.
  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes /*payload*/) override {
    for (Recipient& one : recipients_.all()) {
      if (one.who != probe.target) continue;
      if (std::exchange(one.trust.until, arrived + trust_period) > now) return;
      one.request_ack();
      return on_frame_due_(one);
    }
  }

  Probes& probes_;
  Recipients& recipients_;
  Callback on_frame_due_;
};

}  // namespace gossipod::swim
