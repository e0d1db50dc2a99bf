// PushPull: with whom and when to compare everything, what we say then, and how we take what was
// said (memberlist; SWIM has no such thing).
//
// A question that we ask again, because others joined beside us (CatchUp), says who we are, and
// in a large cluster whom we learned of last: of the rest, to say it would cost more than it
// brings. One about a suspicion says who we are and what we believe of the peer: our doubts of
// others would come back as the peer's.
//
// Between nodes that support it, such a request is incremental: the seed sends only the members
// that it has added since its last response, and any other member sends none if the digests match.
//
// The answer many joiners need is encoded once per change, and shared. What a seed's reply says
// about this node's name is a Doubt. What others believe of the dead is only a suspicion for us:
// they may be wrong, and we can ask.
//
// Threads: none.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <map>
#include "swim/claims/claims.h"
#include "swim/common/context.h"
#include "swim/common/join_phase.h"
#include "swim/members/comparison.h"
#include "swim/members/member_table.h"
#include "swim/sync/catch_up.h"
#include "swim/sync/forgotten_members.h"
#include "swim/sync/formation.h"
#include "swim/sync/join_retries.h"
#include "swim/sync/seeds.h"
#include "swim/unicast/exchanges.h"

namespace gossipod::swim {

class PushPull final : private StreamOwner {
 public:
  PushPull(Context& context, const LocalMember& local, JoinPhase& phase, MemberTable& table,
           Claims& claims, Exchanges& exchanges, const Comparison& comparison,
           ForgottenMembers& forgotten, JoinRetries& retries, Seeds& seeds)
      : context_{context},
        local_{local},
        phase_{phase},
        table_{table},
        claims_{claims},
        exchanges_{exchanges},
        comparison_{comparison},
        forgotten_{forgotten},
        retries_{retries},
        seeds_{seeds},
        catch_up_{context.rng} {}

  void begin(TimePoint now);
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const {
    return std::min(next_at_, catch_up_.next_deadline());
  }
  // After an input: was that a burst?
  void watch(TimePoint now);

  void dial(TimePoint now, OperationId operation, const Peer& to, bool join);
  // Asks one member for everything, in brief. The request may carry a suspicion of that member.
  void ask(TimePoint now, MemberIndex member, std::optional<Incarnation> accuses_at = {}) {
    dial(now, member, {.brief = true, .accuses_at = accuses_at});
  }
  // The member believes otherwise, and nobody knows what.
  void compare_all(TimePoint now, MemberIndex member);
  // Somebody answered a ping directly: both ways are open.
  void on_reached(IdentityRef who) { reached_ = std::move(who); }
  // The same of somebody who can be reached. Too often, or without push-pulls: of nobody.
  void ask_for_an_opinion(TimePoint now);
  // A ping from a member that we believe has left shows that it has not. If no other member is
  // alive, it is the next partner: a node that is alone sends no pings and so compares no digests.
  void on_ping(const Endpoint& from, const wire::Ping& ping);
  // From time to time, and not only to join.
  [[nodiscard]] bool is_regular() const { return next_at_ != never; }

  // Why an answer to a join does not make us a member. They say what they knew before they heard
  // us, and take nobody at another address while they remember the name.
  struct Doubt {
    Error why;
    std::optional<JoinRetries::Namesake> namesake{};
    bool reached_self = false;
    // The namesake is suspected or dead, so this node is about to become a member.
    [[nodiscard]] bool merge() const { return namesake && !namesake->alive; }
  };
  // Also logs when this node's name turns out to be in use, and when it becomes free.
  [[nodiscard]] std::optional<Doubt> doubt(TimePoint now, const PushPullRequest& request,
                                           const wire::PushPull& remote);
  // True if the known members list another live process under this node's name.
  [[nodiscard]] bool name_is_taken() const { return name_is_taken_ && table_.live() > 1; }
  [[nodiscard]] bool name_in_use() const { return name_in_use_; }
  // Returns a second push-pull if the peer that has responded is still listed as left. It refutes
  // that only after its response, and does not gossip to this node if it has removed it too.
  [[nodiscard]] std::optional<PushPullRequest> repeat_of(TimePoint now,
                                                         const PushPullRequest& request,
                                                         const wire::PushPull& response) const;
  void dial(TimePoint now, PushPullRequest request);
  // A question of a burst got no answer: so it has not brought nothing.
  void on_unanswered(TimePoint now, bool source_refused);
  // How the records of a message are written.
  enum class Form : std::uint8_t {
    memberlist,  // with keys; removed members are listed as dead
    keyed,       // with keys, for gossipod
    compact,     // without keys, for gossipod
  };
  // The part of the local state that a message contains. Equal scopes share one encoding.
  struct Scope {
    bool join = false;
    Form form = Form::memberlist;
    bool incremental = false;  // with the digest, and without the delegate's state
    std::uint32_t first = 0;   // the first position in the member table
    // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 misreads the implicit comparison with 0
    friend auto operator<=>(const Scope&, const Scope&) = default;
  };
  // Returns what the response to this request has to contain.
  [[nodiscard]] Scope scope_of(const wire::PushPull& request) const;
  [[nodiscard]] SharedBytes state(const Scope& scope);
  // What we begin an exchange with.
  [[nodiscard]] SharedBytes question(const PushPullRequest& request);
  // True if the request is brief and accuses this node, so the response must carry the refutation.
  [[nodiscard]] bool is_brief_accusation(const wire::PushPull& request) const;
  // True if the request is the join of a member whose leave is deferred. If it has a new address,
  // the response must show the leave, or the member would take its former self for a namesake.
  [[nodiscard]] bool is_rejoin_during_leave(const wire::PushPull& request) const;
  // Returns the record of the member that sent a message, if that can be recognised.
  [[nodiscard]] static std::optional<wire::Record> sender_of(const Endpoint& from,
                                                             const wire::PushPull& remote);
  // Takes all of it, or refuses it whole, with a reason. The answer to a question of ours that
  // teaches us what our side of the network knows already is not told on.
  [[nodiscard]] std::optional<Error> merge(TimePoint now, const Endpoint& from,
                                           const wire::PushPull& remote,
                                           const PushPullRequest* ours = nullptr);

  void report_failure(TimePoint now, const Exchange& exchange, const Error& why,
                      OperationId operation = 0);

 private:
  void on_opened(const Exchange& exchange) override;
  void on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) override;
  void on_closed(TimePoint now, const Exchange& exchange, const Error* why) override;
  void open(TimePoint now, PushPullRequest request);
  void end(TimePoint now, const Exchange& exchange, const PushPullRequest& request,
           const std::optional<Error>& why, bool reached_self = false);

  static constexpr std::size_t told_on_up_to = 32;  // of an answer to one who was alone
  // In a large cluster a question that is asked again also says whom we learned of last: so those
  // who came last, whom all ask, soon know each other.
  static constexpr std::uint32_t told_when_asking = 128;
  static constexpr std::size_t row_bytes_usual = 128;
  static constexpr std::size_t record_overhead_max = 96;  // bytes besides name and metadata
  static constexpr Duration join_gap_max = std::chrono::seconds{10};  // within one mass join
  static constexpr int opinions_per_interval = 16;
  static constexpr std::uint32_t left_out_most = 9;

  [[nodiscard]] std::optional<Doubt> find_doubt(const Endpoint& seed,
                                                const wire::PushPull& remote) const;
  void ask_again(TimePoint now);
  void remind();
  [[nodiscard]] bool uses_extensions() const { return comparison_.on() && context_.gossips(); }
  // Remembers where the member list of a seed ended.
  void note_source(const wire::PushPull& remote);
  void lose_source();
  void continue_catch_up(TimePoint now, const PushPullRequest& ours, const wire::PushPull& remote);
  void pick_anybody();                              // into partner_
  [[nodiscard]] bool is_needless(TimePoint now);    // with partner_
  [[nodiscard]] Duration interval_by_size() const;  // between comparisons, by the size
  [[nodiscard]] bool is_asked(MemberIndex member) const;
  void dial(TimePoint now, MemberIndex member, PushPullRequest request = {});
  // Allocates once for a response whose records are mostly new members.
  void make_room(std::size_t newcomers);
  // The next few, whose rows will be looked for together.
  void take_some(wire::Records& records, std::vector<wire::Record>& some) const;
  void take(TimePoint now, const Endpoint& from, const wire::Record& record, std::string_view self,
            std::string_view sender, bool is_own_join);
  struct Range {  // of positions in the member table
    std::uint32_t first = 0;
    std::uint32_t end = 0;
  };
  // Whom a table is about, besides us: all from a place on, and one before it.
  struct About {
    std::uint32_t first = 0;
    std::optional<MemberIndex> also{};
    std::optional<Incarnation> accuses_at{};  // `also` is listed as a suspect
    Range omitted{};
    Form form = Form::memberlist;
    wire::SyncFields sync{};  // `level` and `next` are filled in by encode()
  };
  [[nodiscard]] LargeBytes encode(bool join, Bytes user_state, const About& about) const;
  [[nodiscard]] Bytes user_state(bool join) const;

  struct Cached {
    // Shared while somebody still sends it, and gone then: it is as large as the whole table.
    std::weak_ptr<const LargeBytes> bytes;
    std::uint64_t epoch = 0;
    Scope scope;
    std::uint8_t level = 0;
    std::vector<std::uint8_t> user_state;
  };
  Context& context_;
  const LocalMember& local_;
  JoinPhase& phase_;
  MemberTable& table_;
  Claims& claims_;
  Exchanges& exchanges_;
  const Comparison& comparison_;
  ForgottenMembers& forgotten_;
  JoinRetries& retries_;
  Seeds& seeds_;
  std::map<std::uint32_t, PushPullRequest> running_;  // by stream
  std::array<Cached, 3> cached_;                      // complete, for a join, compact
  std::vector<MemberIndex> partner_;
  bool name_in_use_ = false;           // at another address, according to the last reply
  bool rejected_while_alone_ = false;  // so no member has accepted this node under that name
  bool name_is_taken_ = false;         // both hold, and the other process is alive
  TimePoint next_at_ = never;
  std::uint32_t left_out_ = 0;  // of the regular ones, in a row
  TimePoint opinion_at_{};      // not before
  IdentityRef reached_;         // who answered a ping last, directly
  IdentityRef still_pinging_;   // although we believe that it has left
  CatchUp catch_up_;
  Formation formation_;
  TimePoint joined_by_at_ = TimePoint::min();  // when the last join request was merged
  IdentityRef source_;                // the latest seed that supports incremental push-pulls
  std::uint32_t source_next_ = 0;     // where its member list ended
  std::uint32_t source_sent_ = 0;     // where ours ended at the last request that it answered
  std::uint32_t source_sending_ = 0;  // the same for the request in progress
  Range from_source_;                 // the members that its last response added
  std::uint64_t learned_seen_ = 0;    // of Claims::learned()
  TimePoint learned_at_ = TimePoint::min();
  bool had_mass_start_ = false;
  std::uint32_t unexplained_seen_ = 0;  // of Comparison::unexplained()
  std::uint64_t taught_ = 0;            // learned by answers to our own questions
};

}  // namespace gossipod::swim
