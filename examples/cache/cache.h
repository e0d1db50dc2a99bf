// A cache that is sharded over the members of a cluster. Rendezvous hashing gives each key an
// owner, and entries move when members join or leave. A crash loses that member's entries, and a
// partition or concurrent writes can leave an old value behind.
#pragma once

#include <gossipod/gossipod.h>

#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

// Pass it as Components::handler, and use it while that node exists. It is thread-safe.
class Cache final : public gossipod::EventHandler {
 public:
  using OnReply = std::function<void(const std::string& key, std::optional<std::string> value)>;

  explicit Cache(OnReply on_reply) : on_reply_{std::move(on_reply)} {}

  gossipod::Result<void> put(const std::string& key, const std::string& value);
  // The owner's reply goes to `on_reply`. None comes if the owner fails first.
  gossipod::Result<void> get(const std::string& key);
  // Leaves the cluster and hands all entries to their next owners.
  gossipod::Result<void> leave();
  [[nodiscard]] std::size_t size() const;  // of this member's shard

 private:
  using Entries = std::map<std::string, std::string>;

  void on_start(gossipod::Gossipod& node) override;
  void on_event(const gossipod::Event& event) override;
  gossipod::Result<void> receive(const std::string& sender, const std::string& message);
  gossipod::Result<void> send(const std::string& member, const std::string& verb,
                              const Entries& entries);
  gossipod::Result<void> route(const std::string& verb, const Entries& entries,
                               const std::string& sender = {});
  gossipod::Result<void> rebalance();
  void store(const Entries& entries, bool overwrite);
  [[nodiscard]] std::optional<std::string> find(const std::string& key) const;

  OnReply on_reply_;
  gossipod::Gossipod* node_ = nullptr;
  std::string name_;
  mutable std::mutex mutex_;  // not held while sending, which runs handlers in a unit test
  Entries entries_;
};
