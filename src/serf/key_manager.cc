#include "serf/key_manager.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <array>

#include "base/key_text.h"
#include "serf/codec.h"
#include "swim/common/digest.h"
#include "swim/common/formulas.h"

namespace gossipod::serf {
namespace {

// Indexed by KeyAction.
constexpr std::array<std::string_view, 5> key_queries{
    "_serf_install-key", "_serf_use-key", "_serf_use-key", "_serf_remove-key", "_serf_list-keys"};

constexpr std::size_t exchanges_max = 8;  // of state, at once

// How long gossip may need to announce a join.
Duration announcement_time(const Context& context) {
  return context.config.gossip_interval * swim::retransmit_limit(5, context.node.live_members());
}

std::string first_names(const std::map<std::string, std::string>& messages) {
  constexpr std::size_t shown_max = 10;
  std::string names;
  for (std::size_t shown = 0; const auto& [name, message] : messages) {
    if (shown == shown_max) return names + " and more";
    names += (shown++ == 0 ? "" : ", ") + name;
  }
  return names;
}

}  // namespace

// The state of one query. `use` first lists the keys, then runs `force_use` if all have the key.
struct KeyManager::Round {
  LamportTime ltime = 0;
  bool lists = false;
  std::set<std::string, std::less<>> silent{}, answered{};
  KeyReport report{};
  // A responder may have accepted a join that this node has not heard of. These are the digests of
  // members that do not match `answered`, each with a responder to exchange state with, if any.
  std::map<std::uint64_t, std::string> views{};
  bool has_waited = false;
};

void KeyManager::run(KeyAction action, std::shared_ptr<const Secret> key, OnReport done) {
  if (jobs_.size() >= limits::serf_key_changes_max) {
    return done(Error{Errc::busy, {}, "too many keyring operations are queued"});
  }
  // Without encryption, a key change cannot disconnect any member.
  if (action == KeyAction::use && !context_.stats.encrypted) action = KeyAction::force_use;
  jobs_.push_back({action, std::move(key), std::move(done)});
  if (jobs_.size() == 1) begin();
}

void KeyManager::begin() {
  const Job& job = jobs_.front();
  const bool lists = job.action == KeyAction::use || job.action == KeyAction::list;
  const auto round = std::make_shared<Round>(Round{queries_.time(), lists, {context_.config.name}});
  for (const swim::Identity* other : context_.node.live_peers())
    round->silent.emplace(other->name());
  const auto action = static_cast<std::size_t>(lists ? KeyAction::list : job.action);
  const std::string request = encode(KeyRequest{lists ? as_bytes("") : job.key->bytes()});
  const auto asked = queries_.ask(key_queries[action], request, {}, [this, round](auto reply) {
    if (round != round_) return;
    if (!reply) return end();
    if (!reply->ack) count(*round, *reply);
    end_if_complete();
  });
  if (!asked) return finish(asked.error());
  round_ = round;
  for (const std::string& name : returning_)
    if (const swim::Identity* who = find_left(name)) on_join(*who);
  context_.call_in(announcement_time(context_), [this, round] {
    round->has_waited = true;
    if (round == round_) end_if_complete();
  });
}

void KeyManager::on_join(const swim::Identity& who) {
  if (find_left(who.name()) == nullptr) returning_.erase(std::string{who.name()});
  if (!round_ || round_->answered.contains(who.name())) return;
  round_->silent.emplace(who.name());
  if (round_->lists || history_.own_change_holds())
    queries_.repeat(round_->ltime, {who.endpoint(), who.name()});
}

void KeyManager::expect_return() {
  expects_return_until_ = context_.now + announcement_time(context_);
}

void KeyManager::on_join_intent(const std::string& name) {
  const swim::Identity* const who = find_left(name);
  if (who == nullptr) return;
  returning_.insert(name);
  context_.call_in(10 * announcement_time(context_), [this, name] { returning_.erase(name); });
  on_join(*who);
}

const swim::Identity* KeyManager::find_left(std::string_view name) const {
  const auto known = context_.node.find(name);
  const auto member = known ? context_.node.member(*known) : swim::MemberView{};
  return member.state == MemberState::left ? member.identity : nullptr;
}

void KeyManager::count(Round& round, const Reply& reply) const {
  KeyReport& report = round.report;
  round.silent.erase(reply.from);
  round.answered.insert(reply.from);
  KeyResponse response =
      decode<KeyResponse>(as_bytes(reply.payload))
          .value_or(KeyResponse{.message = "Failed to decode key query response"});
  const std::uint64_t view = wire::Reader{response.rest}.unsigned_integer(UINT64_MAX);
  const bool may_exchange = view != 0 && round.views.size() < exchanges_max;  // 0: it sent none
  round.views.emplace(view, may_exchange ? reply.from : "");
  if (const Job& job = jobs_.front(); job.action == KeyAction::use && response.result) {
    const std::string key = to_base64(job.key->bytes());
    const bool has = std::ranges::count(items(response.keys), std::string_view{key}) > 0;
    // Serf truncates long key lists and reports that in the message.
    const std::string_view why =
        response.message.empty() ? "requested key is not in the keyring" : response.message;
    response = {.result = has, .message = has ? "" : why};
  }
  report.errors += response.result ? 0 : 1;
  if (!response.result || !response.message.empty()) report.messages[reply.from] = response.message;
  for (const std::string_view key : items(response.keys)) {
    ++report.keys[std::string{key}];
    auto& holders = report.holders[std::string{key}];
    if (holders.empty() || holders.back() != reply.from) holders.push_back(reply.from);
  }
  if (!response.primary.empty()) ++report.primary_keys[std::string{response.primary}];
}

void KeyManager::end_if_complete() {
  Round& round = *round_;
  if (!round.silent.empty()) return;
  std::uint64_t all = 0;
  for (const std::string& name : round.answered) all += swim::common_hash(name);
  round.views.erase(all);
  // A responder that only lacks one member hides none.
  for (const std::string& name : round.answered)
    if (round.answered.size() > 1) round.views.erase(all - swim::common_hash(name));
  if (round.views.empty() || round.has_waited) return end();
  for (auto& [view, responder] : round.views) {
    if (!responder.empty())
      context_.node.push_pull_with(context_.now, std::exchange(responder, {}));
  }
}

void KeyManager::end() {
  Round round = std::move(*std::exchange(round_, nullptr));
  KeyReport& report = round.report;
  report.nodes = report.responses = round.answered.size();
  for (const std::string& name : round.silent) {
    if (find_left(name) != nullptr && !returning_.contains(name)) continue;
    report.messages[name] = "no response";
    report.silent.push_back(name);
    ++report.nodes;
  }
  // After a merge, they may ignore this node's queries as too old until it has their clock.
  if (!report.silent.empty()) context_.node.push_pull_with(context_.now, report.silent.front());
  const std::string of_all = "/" + std::to_string(report.nodes) + " nodes reported ";
  if (report.errors > 0) {
    report.error = Error{Errc::remote, {}, std::to_string(report.errors) + of_all + "failure"};
  } else if (report.responses < report.nodes) {
    report.error =
        Error{Errc::timed_out, {}, std::to_string(report.responses) + of_all + "success"};
  } else if (!round.lists && !history_.own_change_holds()) {
    report.error = Error{Errc::remote, {}, "conflicts with a concurrent key change"};
  }
  if (Job& job = jobs_.front(); job.action == KeyAction::use) {
    if (!report.error) {
      job.action = KeyAction::force_use;
      return begin();
    }
    report.error->code = Errc::key_absent;
    if (report.errors < report.nodes) {
      report.error->detail += "; the primary key was not changed because that would cut off " +
                              first_names(report.messages) +
                              ": install the key first, or force the change";
    }
  } else if (job.action == KeyAction::force_use && report.error && report.errors < report.nodes) {
    report.error->detail += "; the other members may have changed their primary key";
  }
  finish(std::move(report));
}

void KeyManager::finish(Result<KeyReport> outcome) {
  jobs_.front().done(std::move(outcome));
  jobs_.pop_front();
  if (!jobs_.empty()) begin();
}

bool KeyManager::take(const Event& query) {
  const auto* const found = std::ranges::find(key_queries, std::string_view{query.name});
  if (found == key_queries.end()) return false;
  const auto action = static_cast<KeyAction>(found - key_queries.begin());
  const bool lists = action == KeyAction::list;
  const auto request = lists ? KeyRequest{} : decode<KeyRequest>(as_bytes(query.payload));
  const auto refuse = [&](const char* why) { answer(query.query, Error{Errc::remote, {}, why}); };
  if (!request) {
    context_.drop("key request", "malformed payload");
    refuse("");
  } else if (!context_.stats.encrypted) {
    refuse(lists ? "Keyring is empty (encryption not enabled)"
                 : "No keyring to modify (encryption not enabled)");
  } else if (action == KeyAction::install && !is_key_size(request->key.size())) {
    refuse("key size must be 16, 24 or 32 bytes");
  } else {
    orders_.push_back({action, std::make_shared<const Secret>(request->key), query.query});
    if (!lists) history_.add(orders_.back(), queries_.incoming(query.query));
  }
  return true;
}

void KeyManager::answer(QueryId query, const Result<void>& outcome,
                        std::span<const std::string> keys) {
  if (!history_.on_result(query, outcome, orders_)) return;
  std::uint64_t view = swim::common_hash(context_.config.name);
  for (const swim::Identity* other : context_.node.live_peers())
    view += swim::common_hash(other->name());
  const std::string rest = wire::write_string([&](auto& out) { out.unsigned_integer(view); });
  KeyResponse response{.result = outcome.has_value()};
  if (context_.now >= expects_return_until_) response.rest = as_bytes(rest);
  if (!outcome) response.message = outcome.error().detail;
  if (!keys.empty()) response.primary = response.keys.emplace(keys.begin(), keys.end()).front();
  const auto sent = queries_.respond(query, encode(response));
  if (!sent) context_.drop("key response", sent.error().detail);
}

}  // namespace gossipod::serf
