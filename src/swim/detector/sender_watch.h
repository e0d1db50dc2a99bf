// SenderWatch: finds the member that sent a message, and notifies Verdicts if this node waits for
// that member. A ping or a push-pull names its sender. Anything else is known by its address,
// which behind NAT is learned from the member's pings and acks.
#pragma once

#include <gossipod/link.h>
#include <gossipod/wire/message.h>

#include <string_view>

#include "swim/claims/claims.h"
#include "swim/detector/detector.h"
#include "swim/members/member_table.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

class SenderWatch {
 public:
  SenderWatch(MemberTable& table, const Claims& claims, Verdicts& verdicts, const Probes& probes,
              const Detector& detector)
      : table_{table}, claims_{claims}, verdicts_{verdicts}, probes_{probes}, detector_{detector} {}

  // Returns the address of the member that sends from `from`, which differs behind NAT.
  [[nodiscard]] Endpoint identify(TimePoint now, const Endpoint& from, const wire::Message& message,
                                  bool is_piggybacked);
  void on_message(TimePoint now, const Endpoint& sender, const wire::Message& message,
                  bool is_piggybacked);
  void on_stream_message(TimePoint now, StreamId stream, const Endpoint& from,
                         const wire::StreamMessage& message);

 private:
  [[nodiscard]] bool is_waiting() const;
  void learn_source(TimePoint now, const Endpoint& from, const wire::Ping& ping);
  void on_ping(TimePoint now, const Endpoint& from, const wire::Ping& ping);
  // `name` is empty if the sender did not give one.
  void on_heard(TimePoint now, const Endpoint& sender, std::string_view name = {});

  MemberTable& table_;
  const Claims& claims_;
  Verdicts& verdicts_;
  const Probes& probes_;
  const Detector& detector_;
};

}  // namespace gossipod::swim
