// A message is a verb, a batch number and quoted pairs of key and value. The verbs are put, get,
// hit, miss, move and moved.
#include "cache.h"

#include <chrono>
#include <iomanip>
#include <iostream>
#include <sstream>

using gossipod::Event, gossipod::Members, gossipod::Rendezvous, gossipod::Result;

namespace {

constexpr std::chrono::seconds timeout{5};
constexpr std::size_t batch_bytes = 256 << 10;

std::string encode(const char* verb, const std::map<std::string, std::string>& entries,
                   std::size_t batch = 0) {
  std::ostringstream out;
  out << verb << ' ' << batch;
  for (const auto& [key, value] : entries)
    out << ' ' << std::quoted(key) << ' ' << std::quoted(value);
  return out.str();
}

}  // namespace

void Cache::on_start(gossipod::Gossipod& node) {
  node_ = &node;
  name_ = node.local_member().name;
}

Rendezvous Cache::owners() const {
  return Rendezvous{node_->members(), [](const gossipod::MemberEntry& member) {
                      return member.metadata() == "leaving" ? 0U : 1U;
                    }};
}

// --- Requests and replies

Result<void> Cache::put(const std::string& key, const std::string& value) {
  return write(key, value, name_);
}

// Nothing goes back to its sender, because two members may disagree about the owner for a moment.
Result<void> Cache::write(const std::string& key, const std::string& value,
                          const std::string& sender) {
  std::unique_lock lock{mutex_};
  const Rendezvous all = owners();
  const auto* const owner = all.owner(key);
  if (owner == nullptr || owner->name() == name_ || owner->name() == sender) {
    entries_[key] = value;
    return {};
  }
  lock.unlock();
  return node_->send_reliable(owner->name(), encode("put", {{key, value}}), timeout);
}

Result<void> Cache::get(const std::string& key) {
  const Rendezvous all = owners();
  const auto* const owner = all.owner(key);
  if (owner != nullptr && owner->name() != name_) {
    return node_->send_reliable(owner->name(), encode("get", {{key, ""}}), timeout);
  }
  on_reply_(key, find(key));
  return {};
}

void Cache::on_event(const Event& event) {
  if (event.kind == Event::Kind::missed) std::cerr << "lost " << event.missed << " messages\n";
  if (event.kind != Event::Kind::message) {
    rebalance();
  } else if (const auto handled = receive(event.sender_name, event.data); !handled) {
    report(handled.error());
  }
  if (const auto sent = send_batches(); !sent) report(sent.error());
}

Result<void> Cache::receive(const std::string& sender, const std::string& message) {
  std::istringstream in{message};
  std::string verb;
  std::size_t batch = 0;
  in >> verb >> batch;
  Entries entries;
  for (std::string key, value; in >> std::quoted(key) >> std::quoted(value);) entries[key] = value;
  if (verb == "moved") confirm(sender, batch);
  if (verb == "move") {
    return accept(std::move(entries), sender) ? reply(sender, encode("moved", {}, batch))
                                              : Result<void>{};
  }
  if (entries.empty()) return {};

  const auto& [key, value] = *entries.begin();
  if (verb == "put") return write(key, value, sender);
  if (verb == "hit") on_reply_(key, value);
  if (verb == "miss") on_reply_(key, std::nullopt);
  if (verb != "get") return {};
  const auto found = find(key);
  return reply(sender, encode(found ? "hit" : "miss", {{key, found.value_or("")}}));
}

Result<void> Cache::reply(const std::string& sender, const std::string& message) {
  // A request can overtake the news that its sender has joined.
  const auto listed = node_->wait_until(
      [sender](const Members& members) { return members.find(sender) != nullptr; }, timeout);
  if (!listed) return listed.error();
  return node_->send_reliable(sender, message, timeout);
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

// --- Rebalancing

Result<void> Cache::leave() {
  {
    const std::lock_guard lock{mutex_};
    leaving_ = true;
  }
  if (auto announced = node_->set_metadata("leaving", timeout); !announced) return announced;
  rebalance();
  if (const auto sent = send_batches(); !sent) report(sent.error());
  constexpr std::chrono::milliseconds pause{50};
  std::chrono::milliseconds stalled{0};
  while (const std::size_t remaining = moving()) {
    // Unlike a sleep, this also advances the virtual network.
    static_cast<void>(node_->wait_until([](const Members&) { return false; }, pause));
    stalled = moving() == remaining ? stalled + pause : std::chrono::milliseconds{0};
    if (stalled > 6 * timeout)
      return gossipod::Error{gossipod::Errc::timed_out, {}, "the next owners do not respond"};
  }
  return node_->leave(timeout);
}

// A member that is leaving accepts nothing. The sender chooses another owner when it hears why.
bool Cache::accept(Entries entries, const std::string& sender) {
  const std::lock_guard lock{mutex_};
  if (!leaving_) place(std::move(entries), sender);
  return !leaving_;
}

void Cache::confirm(const std::string& owner, std::size_t batch) {
  const std::lock_guard lock{mutex_};
  Transfer& transfer = transfers_[owner];
  if (transfer.batch == batch) transfer.unconfirmed.clear();
}

void Cache::rebalance() {
  const std::lock_guard lock{mutex_};
  for (auto& [owner, transfer] : std::exchange(transfers_, {})) {
    entries_.merge(transfer.waiting);
    entries_.merge(transfer.unconfirmed);
  }
  place(std::exchange(entries_, {}), name_);
}

// Stores each entry or queues it for its owner, unless a newer value is there. Needs the lock.
void Cache::place(Entries entries, const std::string& sender) {
  const Rendezvous all = owners();
  while (!entries.empty()) {
    auto entry = entries.extract(entries.begin());
    const auto* const owner = all.owner(entry.key());
    const bool stays = owner == nullptr || owner->name() == name_ || owner->name() == sender;
    (stays ? entries_ : transfers_[std::string{owner->name()}].waiting).insert(std::move(entry));
  }
}

// A batch that is lost is sent again after the next change of the members.
Result<void> Cache::send_batches() {
  std::map<std::string, std::string> messages;
  std::unique_lock lock{mutex_};
  for (auto& [owner, transfer] : transfers_) {
    if (!transfer.unconfirmed.empty() || transfer.waiting.empty()) continue;
    for (std::size_t bytes = 0; bytes < batch_bytes && !transfer.waiting.empty();) {
      auto entry = transfer.waiting.extract(transfer.waiting.begin());
      bytes += entry.key().size() + entry.mapped().size();
      transfer.unconfirmed.insert(std::move(entry));
    }
    transfer.batch = ++batches_;
    messages[owner] = encode("move", transfer.unconfirmed, transfer.batch);
  }
  lock.unlock();
  Result<void> result;
  for (const auto& [owner, message] : messages) {
    if (auto sent = node_->send_reliable(owner, message, timeout); !sent) result = sent;
  }
  return result;
}

std::size_t Cache::moving() const {
  const std::lock_guard lock{mutex_};
  std::size_t count = 0;
  for (const auto& [owner, transfer] : transfers_)
    count += transfer.waiting.size() + transfer.unconfirmed.size();
  return count;
}
