// A message is a verb and quoted pairs of key and value. The verbs are put, move, get, hit and
// miss.
#include "cache.h"

#include <gossipod/rendezvous.h>

#include <chrono>
#include <iomanip>
#include <sstream>

using gossipod::Event, gossipod::Rendezvous, gossipod::Result;

constexpr std::chrono::seconds timeout{5};
constexpr std::streamoff batch_bytes = 1 << 20;

void Cache::on_start(gossipod::Gossipod& node) {
  node_ = &node;
  name_ = node.local_member().name;
}

Result<void> Cache::put(const std::string& key, const std::string& value) {
  return route("put", {{key, value}});
}

Result<void> Cache::get(const std::string& key) {
  const Rendezvous owners{node_->members()};
  const auto* const owner = owners.owner(key);
  if (owner != nullptr && owner->name() != name_) {
    return send(std::string{owner->name()}, "get", {{key, ""}});
  }
  on_reply_(key, find(key));
  return {};
}

Result<void> Cache::leave() {
  return node_->leave(timeout).and_then([this] { return rebalance(); });
}

void Cache::on_event(const Event& event) {
  Result<void> result;
  if (event.kind == Event::Kind::message) {
    result = receive(event.sender_name, event.data);
  } else if (event.member.name != name_) {
    result = rebalance();
  }
  if (!result) report(result.error());
}

Result<void> Cache::receive(const std::string& sender, const std::string& message) {
  std::istringstream in{message};
  std::string verb;
  in >> verb;
  Entries entries;
  for (std::string key, value; in >> std::quoted(key) >> std::quoted(value);) entries[key] = value;
  if (verb == "put" || verb == "move") return route(verb, entries, sender);
  if (entries.empty()) return {};

  const auto& [key, value] = *entries.begin();
  if (verb == "hit") on_reply_(key, value);
  if (verb == "miss") on_reply_(key, std::nullopt);
  if (verb != "get") return {};
  const auto found = find(key);
  // A request can overtake the news that its sender has joined.
  const auto listed = node_->wait_until(
      [&](const gossipod::Members& members) { return members.find(sender) != nullptr; }, timeout);
  if (!listed) return listed.error();
  return send(sender, found ? "hit" : "miss", {{key, found.value_or("")}});
}

Result<void> Cache::send(const std::string& member, const std::string& verb,
                         const Entries& entries) {
  for (auto next = entries.begin(); next != entries.end();) {
    std::ostringstream out;
    out << verb;
    for (; next != entries.end() && out.tellp() < batch_bytes; ++next) {
      out << ' ' << std::quoted(next->first) << ' ' << std::quoted(next->second);
    }
    if (auto sent = node_->send_reliable(member, out.str(), timeout); !sent) return sent;
  }
  return {};
}

// Stores the entries that this member owns, and passes on the others. None goes back to its sender,
// which must be leaving.
Result<void> Cache::route(const std::string& verb, const Entries& entries,
                          const std::string& sender) {
  const Rendezvous owners{node_->members()};
  std::map<std::string, Entries> by_owner;
  for (const auto& entry : entries) {
    const auto* const owner = owners.owner(entry.first);
    const bool stays = owner == nullptr || owner->name() == sender;
    by_owner[stays ? name_ : std::string{owner->name()}].insert(entry);
  }
  Result<void> result;
  for (const auto& [owner, share] : by_owner) {
    const auto sent = owner == name_ ? Result<void>{} : send(owner, verb, share);
    if (owner == name_ || !sent) store(share, verb == "put");  // rebalance() tries again
    if (!sent) result = sent;
  }
  return result;
}

Result<void> Cache::rebalance() {
  const Rendezvous owners{node_->members()};
  Entries moving;
  {
    const std::lock_guard lock{mutex_};
    for (auto next = entries_.begin(); next != entries_.end();) {
      const auto entry = next++;
      const auto* const owner = owners.owner(entry->first);
      if (owner != nullptr && owner->name() != name_) moving.insert(entries_.extract(entry));
    }
  }
  return route("move", moving);
}

void Cache::store(const Entries& entries, bool overwrite) {
  const std::lock_guard lock{mutex_};
  for (const auto& [key, value] : entries) {
    if (overwrite || !entries_.contains(key)) entries_[key] = value;
  }
}

std::optional<std::string> Cache::find(const std::string& key) const {
  const std::lock_guard lock{mutex_};
  const auto found = entries_.find(key);
  return found == entries_.end() ? std::nullopt : std::optional{found->second};
}

std::size_t Cache::size() const {
  const std::lock_guard lock{mutex_};
  return entries_.size();
}
