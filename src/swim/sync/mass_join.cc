#include "swim/sync/mass_join.h"

#include <utility>

namespace gossipod::swim {

void MassJoin::watch(TimePoint now) {
  catch_up_.on_heard(now, claims_.learned() - taught_, table_.size());
  if (std::exchange(learned_seen_, claims_.learned()) != claims_.learned()) learned_at_ = now;
  // Without recent newcomers, a difference is about other updates, which gossip will deliver.
  const bool grows = had_mass_start_ && learned_at_ > now - join_gap_max;
  const std::uint32_t unexplained = comparison_.unexplained();
  if (std::exchange(unexplained_seen_, unexplained) != unexplained && grows) {
    catch_up_.on_difference(now, table_.size());
  }
  // The seed of a very large cluster may serve joins for longer than it counts as a joiner.
  const bool serves = table_.size() > CatchUp::large_from && joined_by_at_ > now - join_gap_max;
  if (table_.size() > 1 && !catch_up_.is_joiner(now) && !serves) formation_.end();
  const bool kept_before = phase_.catching_up || phase_.mass_start;
  phase_.catching_up = catch_up_.keeps_to_itself(table_.size());
  phase_.in_a_crowd = catch_up_.in_a_crowd(table_.size());
  phase_.mass_start = formation_.is_forming() && catch_up_.in_a_mass_join(table_.size());
  had_mass_start_ = had_mass_start_ || phase_.mass_start;
  const bool kept = phase_.catching_up || phase_.mass_start;
  if (kept != kept_before) claims_.forget_newcomers();  // all ask, or have asked
  claims_.keep_to_ourselves(kept);
}

std::optional<PushPullRequest> MassJoin::poll(TimePoint now) {
  if (next_deadline() > now) return std::nullopt;
  // A busy seed may be suspected, so only its death or departure rules it out.
  const auto source = source_ ? table_.find_unmoved(*source_) : std::nullopt;
  if (source_ && (!source || is_gone(table_[*source].state) || names_.name_in_use())) lose_source();
  if (source && catch_up_.asks_source()) {
    catch_up_.on_asked(now, claims_.learned());
    return PushPullRequest{.peer = table_[*source].identity, .again = true, .incremental = true};
  }
  auto oldest = static_cast<std::uint32_t>(CatchUp::oldest_asked(table_.slots()));
  const std::size_t newest = table_.slots() - oldest;
  std::span partners{peers_.select(newest, Peers::alive, {}, InTurn{oldest, newest})};
  if (partners.empty()) partners = peers_.select(1, Peers::alive);
  if (partners.empty()) {
    catch_up_.on_no_answer(now, table_.size());
    return std::nullopt;
  }
  const auto count = static_cast<std::uint32_t>(partners.size());
  catch_up_.on_asked(now, claims_.learned());
  return PushPullRequest{.peer = table_[partners[context_.rng.below(count)]].identity,
                         .again = true};
}

void MassJoin::on_unanswered(TimePoint now, bool source_refused) {
  if (source_refused) lose_source();
  catch_up_.on_no_answer(now, table_.size());
}

void MassJoin::lose_source() {
  source_ = {};
  catch_up_.set_source(false);
  formation_.end();
}

void MassJoin::note_source(const wire::PushPull& remote) {
  source_ = {};
  source_next_ = remote.sync().next;
  // The sender's own record comes first.
  const auto sender = source_next_ > 0 ? wire::Records{remote}.next() : std::nullopt;
  const auto member = sender ? table_.find(sender->name) : std::nullopt;
  if (member && member != context_.self) source_ = table_[*member].identity;
  catch_up_.set_source(static_cast<bool>(source_));
}

void MassJoin::continue_catch_up(TimePoint now, const PushPullRequest& ours,
                                 const wire::PushPull& remote) {
  const bool agrees = remote.sync().digest == table_.digest();
  const bool ended = ours.incremental
                         ? catch_up_.on_source_answer(now, claims_.learned(), table_.size(), agrees)
                         : catch_up_.on_answer(now, claims_.learned(), table_.size());
  // While the cluster is forming, the digests in pings show every member what it has missed.
  if (ended && !formation_.is_forming()) remind();
}

void MassJoin::remind() {
  std::size_t left = CatchUp::reminded(table_.size());
  for (std::size_t place = table_.slots(); place > 0 && left > 0; --place) {
    const MemberIndex member{static_cast<std::uint32_t>(place - 1)};
    if (!table_[member].identity) continue;
    claims_.remind(member);
    --left;
  }
}

MassJoin::Merge MassJoin::begin_merge(TimePoint now, const wire::PushPull& remote,
                                      const PushPullRequest* ours) {
  formation_.on_push_pull(comparison_.uses_extensions() ? remote.sync().level : 0);
  if (ours == nullptr && remote.join()) {
    joined_by_at_ = now;
    if (source_) formation_.end();  // with several seeds, none of them knows every newcomer
  }
  // The members of a first response know each other, and their number is no sign of a mass join. A
  // few are gossiped anyway, which is cheap and helps if they have started together.
  const bool alone = table_.size() == 1 && remote.size() > forwarded_max;
  // In a mass join the others fetch the new members too, except a joiner, which nobody knows yet.
  const bool mass_start = phase_.mass_start && formation_.is_forming();
  const bool burst = (catch_up_.keeps_to_itself(table_.size()) || mass_start) && !remote.join();
  const bool withheld = burst || (ours != nullptr && (ours->again || alone));
  claims_.keep_to_ourselves(withheld);
  return {alone, withheld, claims_.learned(), static_cast<std::uint32_t>(table_.slots())};
}

void MassJoin::end_merge(TimePoint now, const wire::PushPull& remote, const PushPullRequest* ours,
                         const Merge& merge) {
  if (merge.withheld) taught_ += claims_.learned() - merge.learned_before;
  claims_.keep_to_ourselves(false);
  if (ours == nullptr) return;
  if ((ours->join || ours->incremental) && comparison_.uses_extensions()) {
    note_source(remote);
    source_sent_ = ours->join ? merge.places_before : source_sending_;
    from_source_ = {merge.places_before, static_cast<std::uint32_t>(table_.slots())};
  }
  if (ours->again) continue_catch_up(now, *ours, remote);
  if (merge.alone) catch_up_.on_seed_kept(now, table_.size());
}

}  // namespace gossipod::swim
