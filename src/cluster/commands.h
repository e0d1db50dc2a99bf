// Commands: the application's requests to the protocol. Each is validated, and passed to the layer
// or the state machine. On a closed node they fail with `stopped`.
//
// Threads: loop thread only.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/secret.h"
#include "cluster/join/join.h"
#include "cluster/sending/capacity_queue.h"
#include "cluster/sending/send_intake.h"

namespace gossipod::cluster {

class Commands {
 public:
  using Key = std::vector<std::uint8_t>;
  using KeyChange = Result<void> (session::Keys::*)(Bytes);

  // Borrows its arguments. The pointers may be null.
  Commands(Engine& engine, Timers& timers, Addresses& addresses, SendIntake& intake, Layer* layer,
           UserBroadcasts* custom_queue)
      : engine_{engine},
        timers_{timers},
        addresses_{addresses},
        intake_{intake},
        layer_{layer},
        custom_queue_{custom_queue} {}

  [[nodiscard]] static bool is_destination(const Endpoint& to) {
    return to.port != 0 && !to.is_unspecified();
  }

  void grant_credit();
  void after_iteration();
  void fail_waiting_sends(const Error& why) {
    if (waiting_sends_) waiting_sends_->fail_all(why);
  }

  void join(const std::shared_ptr<Join>& request, bool replay, std::optional<Duration> timeout);
  void leave(const PendingPointer<void>& pending, bool for_restart);  // see Serf
  void fail(const PendingPointer<void>& pending, const std::string& by);
  void set_metadata(const PendingPointer<void>& pending, const std::string& metadata);
  void send(const PendingPointer<void>& pending, const std::string& member, const std::string& data,
            bool reliable);
  void send_to(const PendingPointer<void>& pending, const Endpoint& to, const std::string& data);
  void broadcast(const PendingPointer<void>& pending, const std::string& data);
  void broadcast_within(const PendingPointer<void>& pending, const std::string& data,
                        Duration longest);
  void remove(const PendingPointer<void>& pending, const std::string& member);
  void sync_state(const PendingPointer<void>& pending);
  void ping(const PendingPointer<Duration>& pending, const std::string& member);
  void probe(const PendingPointer<Duration>& pending, const std::string& member);
  void ping_at(const PendingPointer<Duration>& pending, const std::string& member,
               const Endpoint& at);
  void add_key(const PendingPointer<void>& pending, const std::shared_ptr<const Secret>& key);
  void change_keys(const PendingPointer<void>& pending, KeyChange change,
                   const std::shared_ptr<const Secret>& key);
  void list_keys(const PendingPointer<std::vector<Key>>& pending);
  // Repeats `attempt` while it fails with `busy`, for at most `longest`.
  void send_within(const PendingPointer<void>& pending, Duration longest,
                   CapacityQueue::Attempt attempt);

 private:
  [[nodiscard]] Layer* open_layer() const { return engine_.is_open() ? layer_ : nullptr; }
  [[nodiscard]] Result<void> check_message(std::string_view data) const;
  void fail_sends_after_leave();
  void retry_sends_later();
  Result<void> add_to_custom_queue(const std::string& data);

  Engine& engine_;
  Timers& timers_;
  Addresses& addresses_;
  SendIntake& intake_;
  Layer* const layer_;
  UserBroadcasts* const custom_queue_;
  std::vector<PendingPointer<void>> leaves_;
  std::unique_ptr<CapacityQueue> waiting_sends_;  // null unless a retry is scheduled
};

}  // namespace gossipod::cluster
