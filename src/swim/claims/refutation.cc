#include "swim/claims/refutation.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <string>

#include "swim/claims/claim_checks.h"

namespace gossipod::swim {

void Refutation::refute(TimePoint now, Incarnation accused, std::string_view by) {
  const Row& own = table_[context_.self];
  // Past the accusation, not just past ourselves: after a restart others may remember an
  // incarnation above the one we came back with.
  const Incarnation answer = next_of_ours(std::max(accused, own.incarnation));
  const std::string accuser_name{by};  // `by` may be borrowed from what changes
  table_.set_incarnation(context_.self, answer);
  context_.refuted_at = now;
  report_.remember(now, context_.self);
  observed_.worsen_health(now);
  answered_at_ = now;
  local_.gossip_self();
  dissemination_.hurry(1);
  context_.reporter.count(Counter::refutations);
  context_.reporter.tell_limited(
      now, Fact::Level::warning, Fact::Id::refuted,
      {{"incarnation", std::uint64_t{answer.value()}}, {"by", std::string_view{accuser_name}}});
  report_.emit(Event::Kind::refuted, context_.self, table_.identity_named(accuser_name),
               {Cause::claim});
}

void Refutation::on_alive_self(TimePoint now, const wire::Alive& claim) {
  const Row& own = table_[context_.self];
  if (claim.incarnation < own.incarnation) {
    return context_.reporter.count(Counter::claims_stale);
  }
  const Versions& versions = own.identity->versions();
  const bool same = claim.incarnation == own.incarnation &&
                    claim.versions.size() == limits::versions_bytes &&
                    versions_of(claim.versions) == versions &&
                    std::ranges::equal(claim.metadata, own.identity->metadata());
  if (same) return context_.reporter.count(Counter::claims_stale);
  if (!answerable(claim.incarnation)) {
    return report_.refuse(now, Counter::drop_invalid_claim, claim.node, "incarnation");
  }
  // Somebody remembers another us, from before a restart: only a newer incarnation corrects that.
  context_.reporter.count(Counter::claims_alive);
  refute(now, claim.incarnation, claim.node);
}

// Somebody did not hear our answer, and may believe the accusation yet: a suspect that is pinged is
// told of it with the ping, and so can answer with the ack. Now and then, so that an old accusation
// on its rounds does not keep us talking.
void Refutation::refute_again(TimePoint now) {
  const bool telling = table_[context_.self].told != no_slot;
  if (telling || context_.leaving || now - answered_at_ < context_.config.probing_interval) return;
  answered_at_ = now;
  local_.gossip_self();
}

// Somebody goes by our name at another address. Where it is believed that we had left, that counts
// unless we say something newer. Now and then, as it may really be somebody of our name.
void Refutation::keep_our_name(TimePoint now, Incarnation claimed) {
  const bool lately = now - answered_at_ < context_.config.probing_interval;
  if (claimed < table_[context_.self].incarnation || lately) return;
  table_.set_incarnation(context_.self, next_of_ours(claimed));
  report_.remember(now, context_.self);
  answered_at_ = now;
  local_.gossip_self();
  context_.reporter.count(Counter::refutations);
}

}  // namespace gossipod::swim
