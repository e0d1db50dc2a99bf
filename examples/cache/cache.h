// A cache that is sharded over the members of a cluster. Rendezvous hashing gives each key an
// owner, and entries move when members join or leave. A crash loses that member's entries. An entry
// that is moving is a miss. When two copies meet, the later write wins, by the writers' clocks.
#pragma once

#include <gossipod/gossipod.h>
#include <gossipod/rendezvous.h>

#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

// Pass it as Components::handler, and use it while that node exists. It is thread-safe.
class Cache final : public gossipod::EventHandler {
 public:
  using OnReply = std::function<void(const std::string& key, std::optional<std::string> value)>;

  explicit Cache(OnReply on_reply) : on_reply_{std::move(on_reply)} {}

  // Up to 1 MiB. It is not confirmed, so an overloaded or leaving owner can lose the write.
  gossipod::Result<void> put(const std::string& key, const std::string& value);
  // The owner's reply goes to `on_reply`. None comes if the owner fails first.
  gossipod::Result<void> get(const std::string& key);
  // Call about once a second. Repeats unconfirmed transfers, and expires deferred requests.
  void retry();
  // Hands all entries to their next owners, and leaves the cluster. If they do not respond, it
  // fails and keeps the rest.
  gossipod::Result<void> leave();
  [[nodiscard]] std::size_t size() const;  // of this member's shard

 private:
  using Entries = std::map<std::string, std::string>;  // a value begins with its write time
  // The entries for one new owner. They travel one batch at a time, which cannot overflow its event
  // queue, and stay here until it confirms them.
  struct Transfer {
    Entries waiting;
    Entries unconfirmed;
    std::size_t batch = 0;  // the number of `unconfirmed`
    int age = 0;            // calls of retry() since it was sent
  };
  struct Request {
    std::string sender;
    std::string key;
    int age = 0;  // calls of retry() since it arrived
  };

  void on_start(gossipod::Gossipod& node) override;
  void on_event(const gossipod::Event& event) override;
  gossipod::Result<void> receive(const std::string& sender, const std::string& message);
  gossipod::Result<void> reply(const Request& request);
  void reply_to_deferred();
  gossipod::Result<void> write(const std::string& key, const std::string& value,
                               const std::string& sender);
  [[nodiscard]] bool accept(Entries entries, const std::string& sender);
  void confirm(const std::string& owner, std::size_t batch);
  void rebalance();
  void place(Entries entries, const std::string& sender);
  void send_batches();
  [[nodiscard]] std::size_t moving() const;
  [[nodiscard]] gossipod::Rendezvous owners() const;
  [[nodiscard]] std::optional<std::string> next_hop(const gossipod::Rendezvous& all,
                                                    const std::string& key,
                                                    const std::string& sender) const;
  [[nodiscard]] std::optional<std::string> find(const std::string& key) const;

  OnReply on_reply_;
  gossipod::Gossipod* node_ = nullptr;
  std::string name_;
  mutable std::mutex mutex_;  // not held while sending, which runs handlers in a unit test
  Entries entries_;
  std::map<std::string, Transfer> transfers_;  // by owner
  std::vector<Request> deferred_;              // their senders are not listed
  std::size_t batches_ = 0;
  bool leaving_ = false;
};
