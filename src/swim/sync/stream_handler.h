// StreamHandler: what is said on streams, by us and to us. Requests come on streams that others
// opened, replies on those we did.
//
//   push-pull   both say everything they know, then take what the other said. Questions that come
//               together are all taken first and get one answer
//   user        one message, nothing comes back
//   ping        ping, ack: for a member whose datagrams do not get through; before we compare
//               everything with a lost member, whose address may be somebody else's by now; and to
//               keep the stream (Bonds). Who is pinged by another's name hangs up, with memberlist
//               as well
//
// Threads: none.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <vector>

#include "swim/detector/bonds.h"
#include "swim/detector/responder.h"
#include "swim/health/observations.h"
#include "swim/sync/push_pull.h"
#include "swim/sync/seeds.h"
#include "swim/unicast/exchanges.h"
#include "swim/unicast/probes.h"
#include "swim/unicast/user_messages.h"

namespace gossipod::swim {

class StreamHandler {
 public:
  StreamHandler(Context& context, Observations& observed, MemberTable& table, Exchanges& exchanges,
                PushPull& push_pull, JoinRetries& join_retries, Seeds& seeds, Probes& probes,
                Responder& responder, Bonds& bonds, UserMessages& user_messages,
                const Comparison& comparison)
      : context_{context},
        observed_{observed},
        table_{table},
        exchanges_{exchanges},
        push_pull_{push_pull},
        join_retries_{join_retries},
        seeds_{seeds},
        probes_{probes},
        responder_{responder},
        bonds_{bonds},
        user_messages_{user_messages},
        comparison_{comparison} {}

  // Compares everything with a lost member, if it is the one that lives there.
  void greet(TimePoint now, const IdentityRef& lost);
  void on_opened(StreamId stream);
  void on_message(TimePoint now, StreamId stream, const Endpoint& from,
                  const wire::StreamMessage& message);
  void on_refused(StreamId stream);
  void on_closed(TimePoint now, StreamId stream, const Error* why);

  // So many streams that others opened have not said yet what they want.
  void expect(std::size_t unheard) { unheard_ = unheard; }
  // The answers that wait for them, if they need not wait any longer.
  void poll() {
    if (unheard_ == 0 && !owed_.empty()) answer_owed();
  }
  void on_deadline(TimePoint now) {
    if (answer_at_ <= now) answer_owed();
  }
  [[nodiscard]] TimePoint next_deadline() const { return answer_at_; }

 private:
  void on_request(TimePoint now, StreamId stream, const Endpoint& from,
                  const wire::StreamMessage& message);
  void merge_request(TimePoint now, const Endpoint& from, const wire::PushPull& request);
  void on_reply(TimePoint now, const Exchange& exchange, const Endpoint& from,
                const wire::StreamMessage& message);
  [[nodiscard]] std::optional<Error> take_reply(TimePoint now, const Exchange& exchange,
                                                const Endpoint& from,
                                                const wire::StreamMessage& message);
  void on_answered(TimePoint now, const Exchange& ping);
  void on_unanswered(TimePoint now, const Exchange& ping, const Error& why);
  void end(TimePoint now, const Exchange& exchange, const Error* why,
           const std::optional<JoinRetries::Namesake>& namesake = {}, bool reached_self = false);
  void answer(StreamId stream, const PushPull::Scope& scope);
  void owe(TimePoint now, StreamId stream, const PushPull::Scope& scope);
  void answer_owed();
  template <class M>
  void write(StreamId stream, const M& message);

  struct Owed {
    StreamId stream;
    PushPull::Scope scope;
  };
  static constexpr Duration answer_longest = std::chrono::milliseconds{50};

  Context& context_;
  Observations& observed_;
  MemberTable& table_;
  Exchanges& exchanges_;
  PushPull& push_pull_;
  JoinRetries& join_retries_;
  Seeds& seeds_;
  Probes& probes_;
  Responder& responder_;
  Bonds& bonds_;
  UserMessages& user_messages_;
  const Comparison& comparison_;
  std::vector<Owed> owed_;       // push-pulls that were taken and not answered
  TimePoint answer_at_ = never;  // all of them, at the latest
  std::size_t unheard_ = 0;
};

}  // namespace gossipod::swim
