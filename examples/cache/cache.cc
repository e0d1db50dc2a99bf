// A message is a verb, a batch number and quoted pairs of key and value. The verbs are put, get,
// hit, miss, move and moved.
#include "cache.h"

#include <chrono>
#include <iomanip>
#include <iostream>
#include <sstream>

using gossipod::Event, gossipod::MemberEntry, gossipod::Members, gossipod::Rendezvous,
    gossipod::Result;

namespace {

constexpr std::chrono::seconds timeout{5};
constexpr std::size_t batch_bytes = 256 << 10;
constexpr std::size_t entry_bytes_max = 1 << 20;
constexpr int time_digits = 20;

// The later of two such values compares greater.
std::string with_time(const std::string& value) {
  std::ostringstream out;
  out << std::setw(time_digits) << std::chrono::system_clock::now().time_since_epoch().count();
  return out.str() + value;
}

void keep_later(std::string& stored, std::string value) {
  if (value > stored) stored = std::move(value);
}

std::string encode(const char* verb, const std::map<std::string, std::string>& entries,
                   std::size_t batch = 0) {
  std::ostringstream out;
  out << verb << ' ' << batch;
  for (const auto& [key, value] : entries)
    out << ' ' << std::quoted(key) << ' ' << std::quoted(value);
  return out.str();
}

std::map<std::string, std::string> take_batch(std::map<std::string, std::string>& entries) {
  std::map<std::string, std::string> batch;
  for (std::size_t bytes = 0; bytes < batch_bytes && !entries.empty();) {
    auto entry = entries.extract(entries.begin());
    bytes += entry.key().size() + entry.mapped().size();
    batch.insert(std::move(entry));
  }
  return batch;
}

}  // namespace

void Cache::on_start(gossipod::Gossipod& node) {
  node_ = &node;
  name_ = node.local_member().name;
}

Rendezvous Cache::owners() const {
  return Rendezvous{node_->members(), [](const MemberEntry& member) {
                      return member.metadata() == "leaving" ? 0U : 1U;
                    }};
}

// Returns the key's owner, unless the key stays here. Nothing goes back to its sender, because two
// members may disagree about the owner for a moment.
std::optional<std::string> Cache::next_hop(const Rendezvous& all, const std::string& key,
                                           const std::string& sender) const {
  const auto* const owner = all.owner(key);
  if (owner == nullptr || owner->name() == name_ || owner->name() == sender) return std::nullopt;
  return std::string{owner->name()};
}

// --- Requests and replies

Result<void> Cache::put(const std::string& key, const std::string& value) {
  if (key.size() + value.size() > entry_bytes_max) {
    return gossipod::Error{gossipod::Errc::too_large, {}, "the entry exceeds 1 MiB"};
  }
  return write(key, with_time(value), name_);
}

Result<void> Cache::write(const std::string& key, const std::string& value,
                          const std::string& sender) {
  std::unique_lock lock{mutex_};
  const auto owner = next_hop(owners(), key, leaving_ ? name_ : sender);
  if (!owner) {
    keep_later(entries_[key], value);
    return {};
  }
  lock.unlock();
  return node_->send_reliable(*owner, encode("put", {{key, value}}), timeout);
}

Result<void> Cache::get(const std::string& key) {
  if (const auto owner = next_hop(owners(), key, name_)) {
    return node_->send_reliable(*owner, encode("get", {{key, ""}}), timeout);
  }
  on_reply_(key, find(key));
  return {};
}

void Cache::on_event(const Event& event) {
  if (event.kind == Event::Kind::missed) std::cerr << "lost " << event.missed << " messages\n";
  if (event.kind != Event::Kind::message) {
    rebalance();
    reply_to_deferred();
  } else if (const auto handled = receive(event.sender_name, event.data); !handled) {
    report(handled.error());
  }
  send_batches();
}

Result<void> Cache::receive(const std::string& sender, const std::string& message) {
  std::istringstream in{message};
  std::string verb;
  std::size_t batch = 0;
  in >> verb >> batch;
  Entries entries;
  for (std::string key, value; in >> std::quoted(key) >> std::quoted(value);) entries[key] = value;
  if (verb == "moved") confirm(sender, batch);
  if (verb == "move") {  // the sender repeats it until it gets the confirmation
    if (!accept(std::move(entries), sender)) return {};
    return node_->send_reliable(sender, encode("moved", {}, batch), timeout);
  }
  if (entries.empty()) return {};

  const auto& [key, value] = *entries.begin();
  if (verb == "put") return write(key, value, sender);
  if (verb == "hit") on_reply_(key, value);
  if (verb == "miss") on_reply_(key, std::nullopt);
  if (verb == "get") return reply({sender, key});
  return {};
}

Result<void> Cache::reply(const Request& request) {
  const auto found = find(request.key);
  const std::string message = encode(found ? "hit" : "miss", {{request.key, found.value_or("")}});
  auto sent = node_->send_reliable(request.sender, message, timeout);
  if (sent || sent.error().code != gossipod::Errc::unknown_member) return sent;
  // The request has overtaken its sender's join event, or the sender has gone.
  const std::scoped_lock lock{mutex_};
  deferred_.push_back(request);
  return {};
}

void Cache::reply_to_deferred() {
  std::unique_lock lock{mutex_};
  const std::vector<Request> requests = std::exchange(deferred_, {});
  lock.unlock();
  for (const Request& request : requests) {
    if (const auto sent = reply(request); !sent) report(sent.error());
  }
}

std::optional<std::string> Cache::find(const std::string& key) const {
  const std::scoped_lock lock{mutex_};
  const auto found = entries_.find(key);
  if (found == entries_.end() || found->second.size() < time_digits) return std::nullopt;
  return found->second.substr(time_digits);
}

std::size_t Cache::size() const {
  const std::scoped_lock lock{mutex_};
  return entries_.size();
}

// --- Rebalancing

Result<void> Cache::leave() {
  const Members before = node_->members();
  {
    const std::scoped_lock lock{mutex_};
    leaving_ = true;
  }
  if (auto announced = node_->set_metadata("leaving", timeout); !announced) return announced;
  rebalance();
  send_batches();
  const gossipod::Error no_response{
      gossipod::Errc::timed_out, {}, "the next owners do not respond"};
  constexpr std::chrono::milliseconds pause{50};
  std::chrono::milliseconds stalled{0};
  while (const std::size_t remaining = moving()) {
    // Unlike a sleep, this also advances the virtual network.
    static_cast<void>(node_->wait_until([](const Members&) { return false; }, pause));
    stalled = moving() == remaining ? stalled + pause : std::chrono::milliseconds{0};
    if (stalled % std::chrono::seconds{1} == 10 * pause) retry();
    if (stalled > 6 * timeout) return no_response;
  }
  // Entries come back if all their next owners are declared dead.
  const Members after = node_->members();
  for (const MemberEntry& member : before) {
    const MemberEntry* const now = after.find(member.name());
    if (now != nullptr && now->state() == gossipod::MemberState::dead && size() > 0) {
      return no_response;
    }
  }
  return node_->leave(timeout);
}

// A member that is leaving accepts nothing. The sender chooses another owner when it hears why.
bool Cache::accept(Entries entries, const std::string& sender) {
  const std::scoped_lock lock{mutex_};
  if (!leaving_) place(std::move(entries), sender);
  return !leaving_;
}

void Cache::confirm(const std::string& owner, std::size_t batch) {
  const std::scoped_lock lock{mutex_};
  Transfer& transfer = transfers_[owner];
  if (transfer.batch == batch) transfer.unconfirmed.clear();
}

void Cache::rebalance() {
  const std::scoped_lock lock{mutex_};
  auto transfers = std::exchange(transfers_, {});
  place(std::exchange(entries_, {}), name_);
  for (auto& [owner, transfer] : transfers) {
    place(std::move(transfer.waiting), name_);
    place(std::move(transfer.unconfirmed), name_);
  }
}

// Stores each entry or queues it for its owner. Needs the lock.
void Cache::place(Entries entries, const std::string& sender) {
  const Rendezvous all = owners();
  while (!entries.empty()) {
    auto entry = entries.extract(entries.begin());
    const auto owner = next_hop(all, entry.key(), sender);
    Entries& target = owner ? transfers_[*owner].waiting : entries_;
    keep_later(target[entry.key()], std::move(entry.mapped()));
  }
}

void Cache::retry() {
  {
    const std::scoped_lock lock{mutex_};
    for (auto& [owner, transfer] : transfers_) ++transfer.age;
    for (Request& request : deferred_) ++request.age;
    std::erase_if(deferred_, [](const Request& request) { return request.age > timeout.count(); });
  }
  send_batches();
}

void Cache::send_batches() {
  std::map<std::string, std::string> messages;
  std::unique_lock lock{mutex_};
  for (auto& [owner, transfer] : transfers_) {
    if (transfer.unconfirmed.empty()) {
      transfer.unconfirmed = take_batch(transfer.waiting);
      transfer.batch = ++batches_;
    } else if (transfer.age < 2) {
      continue;
    }
    transfer.age = 0;
    if (transfer.unconfirmed.empty()) continue;
    messages[owner] = encode("move", transfer.unconfirmed, transfer.batch);
  }
  lock.unlock();
  for (const auto& [owner, message] : messages) {
    if (auto sent = node_->send_reliable(owner, message, timeout); !sent) report(sent.error());
  }
}

std::size_t Cache::moving() const {
  const std::scoped_lock lock{mutex_};
  std::size_t count = 0;
  for (const auto& [owner, transfer] : transfers_)
    count += transfer.waiting.size() + transfer.unconfirmed.size();
  return count;
}
