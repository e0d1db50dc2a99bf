#include "serf/key_manager.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <array>

#include "base/key_text.h"
#include "serf/codec.h"

namespace gossipod::serf {
namespace {

// Indexed by KeyAction.
constexpr std::array<std::string_view, 5> key_queries{
    "_serf_install-key", "_serf_use-key", "_serf_use-key", "_serf_remove-key", "_serf_list-keys"};

// The response's trailer has this msgpack `false` if names follow, but no digest.
constexpr std::array<std::uint8_t, 1> no_key_digest{0xc2};
// The names of absent members end once they have this size, so that a response stays one datagram.
constexpr std::size_t absent_names_bytes = 128;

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
  KeyReport report{};
  bool has_waited = false;  // for the announcement of joins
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

// After a restart, only the snapshot may list one.
std::set<std::string> KeyManager::failed_members() const {
  std::set<std::string> names;
  roster_.for_each([&](const Member& member) {
    if (member.status == Status::failed) names.insert(member.name);
  });
  for (const auto& [name, endpoint] : context_.snapshot_peers) {
    if (roster_.find(name) == nullptr) names.insert(name);
  }
  return names;
}

std::vector<std::string> KeyManager::absent_names() const {
  const auto failed = failed_members();
  const auto left = roster_.left_since(rotates_since_);
  std::vector<std::string> names{failed.begin(), failed.end()};
  if (!left.empty()) names.emplace_back();
  names.insert(names.end(), left.begin(), left.end());
  return names;
}

void KeyManager::begin() {
  const Job& job = jobs_.front();
  const bool lists = job.action == KeyAction::use || job.action == KeyAction::list;
  const auto round = std::make_shared<Round>(Round{queries_.time(), lists});
  const auto action = static_cast<std::size_t>(lists ? KeyAction::list : job.action);
  const std::string request = encode(KeyRequest{lists ? as_bytes("") : job.key->bytes()});
  const auto asked = queries_.ask(key_queries[action], request, {}, [this, round](auto reply) {
    if (round != round_) return;
    if (!reply) return end();
    if (!reply->ack) count(*reply);
    end_if_complete();
  });
  if (!asked) return finish(asked.error());
  round_ = round;
  audience_.begin();
  context_.call_in(audience_.announcement_time(), [this, round] {
    round->has_waited = true;
    if (round == round_) end_if_complete();
  });
}

void KeyManager::repeat_to(const swim::Identity& newcomer) {
  if (round_->lists || history_.own_change_holds())
    queries_.repeat(round_->ltime, {newcomer.endpoint(), newcomer.name()});
}

void KeyManager::count(const Reply& reply) {
  KeyReport& report = round_->report;
  KeyResponse response =
      decode<KeyResponse>(as_bytes(reply.payload))
          .value_or(KeyResponse{.message = "Failed to decode key query response"});
  wire::Reader rest{response.rest};
  const bool omitted = rest.literal(no_key_digest);
  const KeyAudience::Digest digest = omitted ? 0 : rest.unsigned_integer(UINT64_MAX);
  audience_.on_response(reply.from, rest.ok() && !omitted ? std::optional{digest} : std::nullopt);
  // A node that has joined or restarted since a member has gone knows nothing about it.
  std::set<std::string>* absent = &report.failed;
  for (std::size_t bytes = 0; bytes < absent_names_bytes;) {
    const std::string_view name = rest.text();
    if (!rest.ok()) break;
    if (name.empty()) {
      absent = &report.left;
    } else if (roster_.find(name) == nullptr) {
      absent->emplace(name);
    }
    bytes += name.size();
  }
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
  if (response.primary.empty()) return;
  ++report.primary_keys[std::string{response.primary}];
  report.primary_key_of[reply.from] = response.primary;
}

void KeyManager::end_if_complete() {
  if (!audience_.all_responded()) return;
  if (round_->has_waited || audience_.is_confirmed()) return end();
  audience_.ask_for_unknown_members();
}

void KeyManager::end() {
  Round round = std::move(*std::exchange(round_, nullptr));
  KeyReport& report = round.report;
  report.responses = audience_.responses();
  report.silent = audience_.end();
  if (round.lists) {
    report.failed.merge(failed_members());
    report.left.merge(roster_.left_since(rotates_since_));
  }
  report.nodes = report.responses + report.silent.size();
  for (const std::string& name : report.silent) report.messages[name] = "no response";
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
  const auto digest = audience_.digest();
  const auto absent = keys.empty() ? std::vector<std::string>{} : absent_names();
  const std::string rest = wire::write_string([&](auto& out) {
    if (digest) {
      out.unsigned_integer(*digest);
    } else if (!absent.empty()) {
      out.boolean(false);
    }
    std::size_t bytes = 0;
    for (auto name = absent.begin(); name != absent.end() && bytes < absent_names_bytes; ++name) {
      out.text(*name);
      bytes += name->size();
    }
  });
  KeyResponse response{.result = outcome.has_value(), .rest = as_bytes(rest)};
  if (!outcome) response.message = outcome.error().detail;
  if (!keys.empty()) response.primary = response.keys.emplace(keys.begin(), keys.end()).front();
  const auto sent = queries_.respond(query, encode(response));
  if (!sent) context_.drop("key response", sent.error().detail);
}

}  // namespace gossipod::serf
