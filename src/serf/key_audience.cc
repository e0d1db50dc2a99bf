// The rules by which a key query ends:
// * Each response has a digest of the live members that its sender knows. The query ends once each
//   digest equals that of all responders, or of all but one, because no responder then knows a
//   member that has not responded. Otherwise the source exchanges state with up to eight responders
//   that differ, and waits for the announcement time. It also waits if a response has no digest.
// * A member that returns is listed as gone until it refutes that, so digests do not show it. A
//   responder therefore omits its digest for one announcement time after any member has gone, and
//   after a join that added no member.
// * If a left member sends a join intent, the source awaits it for ten announcement times. A
//   forgotten member joins as a new one, which digests show.
// * The source sends a running query directly to each member that it learns of, and waits for its
//   response.
// * In clusters of up to 256 members, a member sends its unexpired changes directly when it first
//   joins, so that they cannot arrive after a later command.
#include "serf/key_audience.h"

#include "swim/common/digest.h"
#include "swim/common/formulas.h"

namespace gossipod::serf {

Duration KeyAudience::announcement_time() const {
  constexpr int gossip_rounds = 5;  // in a small cluster
  return context_.config.gossip_interval *
         swim::retransmit_limit(gossip_rounds, context_.node.live_members());
}

std::optional<KeyAudience::Digest> KeyAudience::digest() const {
  if (context_.now < expects_return_until_) return std::nullopt;
  Digest sum = swim::common_hash(context_.config.name);
  for (const swim::Identity* other : context_.node.live_peers())
    sum += swim::common_hash(other->name());
  return sum;
}

void KeyAudience::on_join(const swim::Identity& who) {
  returning_.erase(std::string{who.name()});
  await(who);
}

void KeyAudience::on_join_intent(const std::string& name) {
  constexpr int announcements_to_refute = 10;  // after that, the member is taken to have failed
  const swim::Identity* const who = find_left(name);
  if (who == nullptr) return;
  const Duration wait = announcements_to_refute * announcement_time();
  returning_[name] = context_.now + wait;
  context_.call_in(wait, [this] {
    std::erase_if(returning_, [&](const auto& one) { return one.second <= context_.now; });
  });
  await(*who);
}

const swim::Identity* KeyAudience::find_left(std::string_view name) const {
  const auto known = context_.node.find(name);
  const auto member = known ? context_.node.member(*known) : swim::MemberView{};
  return member.state == MemberState::left ? member.identity : nullptr;
}

void KeyAudience::begin() {
  roll_ = Roll{.silent = {context_.config.name}};
  for (const swim::Identity* other : context_.node.live_peers())
    roll_->silent.emplace(other->name());
  for (const auto& [name, deadline] : returning_)
    if (const swim::Identity* who = find_left(name)) await(*who);
}

void KeyAudience::await(const swim::Identity& who) {
  if (!roll_ || roll_->answered.contains(who.name())) return;
  roll_->silent.emplace(who.name());
  on_newcomer_(who);
}

void KeyAudience::on_response(const std::string& from, std::optional<Digest> digest) {
  constexpr std::size_t exchanges_max = 8;
  roll_->silent.erase(from);
  roll_->answered.insert(from);
  if (digest) {
    roll_->digests.emplace(*digest, roll_->digests.size() < exchanges_max ? from : "");
  } else {
    roll_->lacks_digest = true;
  }
}

std::map<KeyAudience::Digest, std::string> KeyAudience::unexplained_digests() const {
  Digest all = 0;
  for (const std::string& name : roll_->answered) all += swim::common_hash(name);
  auto digests = roll_->digests;
  digests.erase(all);
  // A responder that only lacks one member hides none.
  for (const std::string& name : roll_->answered) digests.erase(all - swim::common_hash(name));
  return digests;
}

bool KeyAudience::is_confirmed() const {
  return !roll_->lacks_digest && unexplained_digests().empty();
}

void KeyAudience::ask_for_unknown_members() {
  for (const auto& [digest, responder] : unexplained_digests()) {
    if (!responder.empty()) context_.node.push_pull_with(context_.now, responder);
    roll_->digests[digest].clear();
  }
}

std::vector<std::string> KeyAudience::end() {
  std::vector<std::string> missing;
  for (const std::string& name : roll_->silent)
    if (find_left(name) == nullptr || returning_.contains(name)) missing.push_back(name);
  roll_.reset();
  return missing;
}

}  // namespace gossipod::serf
