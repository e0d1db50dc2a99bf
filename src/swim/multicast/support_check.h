// SupportCheck: tells a member without multicast from one that is unreachable, since neither sends
// acks. It pings the member, whose answer says whether it has multicast. A member that stays silent
// is also pinged through a relay and over TCP. It may restart unnoticed, so an answer covers
// only the messages so far.
//
// The ping carries the session, from which a member without multicast names relayed copies.
#pragma once

#include <chrono>
#include <cstdint>

#include "base/token_bucket.h"
#include "swim/multicast/recipients.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

class SupportCheck final : private ProbeOwner {
 public:
  SupportCheck(const Context& context, Probes& probes, Recipients& recipients,
               std::uint64_t session)
      : context_{context}, probes_{probes}, recipients_{recipients}, session_{session} {}

  // `end` is the number of messages so far.
  void on_overdue_ack(TimePoint now, Recipient& recipient, MessageIndex end);
  // Asks a member without multicast again if there are new messages. Returns when to call again.
  [[nodiscard]] TimePoint recheck(TimePoint now, Recipient& recipient, MessageIndex end);

 private:
  static constexpr std::uint32_t burst = 256;

  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;
  void on_evidence(TimePoint now, const Probe& probe) override;
  // Returns false if the rate limit forbids it.
  bool ask(TimePoint now, Recipient& recipient, MessageIndex end, const IdentityRef& relay = {});
  [[nodiscard]] bool take_stream(TimePoint now, Recipient::Support& support, MessageIndex end);
  void record(TimePoint now, const Probe& probe, bool is_direct);

  const Context& context_;
  Probes& probes_;
  Recipients& recipients_;
  std::uint64_t session_;
  TokenBucket rate_{burst, std::chrono::milliseconds{2}};
  TokenBucket stream_rate_{16, std::chrono::milliseconds{50}};
};

}  // namespace gossipod::swim
