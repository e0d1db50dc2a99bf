// NodeCore: one running node on a loop: its link, its session and the driver that joins them; the
// commands of the application on their way in, their outcomes and the events on their way out.
//
// Threads: the loop's, but for what says otherwise. Ownership: the face and the tasks it posts keep
// it; it does not keep its loop, and closed it does not touch it.
#pragma once

#include <gossipod/gossipod.h>
#include <gossipod/session/session.h>
#include <gossipod/swim/node.h>

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/secret.h"
#include "cluster/broadcast_bridge.h"
#include "cluster/capacity_queue.h"
#include "cluster/events/event_queue.h"
#include "cluster/events/handler_runner.h"
#include "cluster/join/lookups.h"
#include "cluster/join/seed_sources.h"
#include "cluster/key_usage.h"
#include "cluster/loop/shared_loop.h"
#include "cluster/members/members_builder.h"
#include "cluster/members/published.h"
#include "cluster/own_address.h"
#include "cluster/pending.h"
#include "cluster/protocol.h"
#include "cluster/state/published_states.h"
#include "runtime/alarm.h"
#include "runtime/driver.h"

namespace gossipod::cluster {

class Join;

class NodeCore : public std::enable_shared_from_this<NodeCore> {
 public:
  // Receives an operation's `delayed` events, and then the one event that ends it.
  using Operation = std::function<void(const swim::Event&)>;
  using Key = std::vector<std::uint8_t>;
  using KeyChange = Result<void> (session::Keys::*)(Bytes);

  // `layer` may be null.
  NodeCore(const Parts& parts, std::shared_ptr<Layer> layer);
  ~NodeCore();
  NodeCore(const NodeCore&) = delete;
  NodeCore& operator=(const NodeCore&) = delete;

  // Binds and begins; a cluster of one when it returns. An error: nothing is left of it.
  Result<void> open(SharedLoop& loop, const Config& config);
  // After open(), on any thread: calls the handler's on_start. Events wait for release_handlers().
  void start_handler(Gossipod& node) { runner_->start(node); }
  void release_handlers(const PendingPointer<void>& pending);
  // Ends; what still runs ends with `stopped`. Idempotent.
  void close();
  // After close(), any thread but the loop's: the handler gets what waits, and then nothing more.
  void stop_handler();

  // --- Commands of the application, for Gossipod::Impl to start; join/join.h is one more. Closed,
  // they end with `stopped`
  void join(const std::shared_ptr<Join>& request, bool replay = false,
            std::optional<Duration> timeout = std::nullopt);
  void leave(const PendingPointer<void>& pending, bool for_restart);  // see Serf
  void fail(const PendingPointer<void>& pending, const std::string& by);
  void set_metadata(const PendingPointer<void>& pending, const std::string& metadata);
  void send(const PendingPointer<void>& pending, const std::string& member, const std::string& data,
            bool reliable);
  void send_to(const PendingPointer<void>& pending, const Endpoint& to, const std::string& data);
  void broadcast(const PendingPointer<void>& pending, const std::string& data);
  void broadcast_within(const PendingPointer<void>& pending, const std::string& data,
                        Duration longest);
  void update_state(const PendingPointer<Stamp>& pending, const StateBatch& batch);
  void sync_state(const PendingPointer<void>& pending);
  void remove(const PendingPointer<void>& pending, const std::string& member);
  void set_seeds(const PendingPointer<void>& pending, const std::vector<Seed>& seeds);
  void ping(const PendingPointer<Duration>& pending, const std::string& member);
  void probe(const PendingPointer<Duration>& pending, const std::string& member);
  void ping_at(const PendingPointer<Duration>& pending, const std::string& member,
               const Endpoint& at);
  void add_key(const PendingPointer<void>& pending, const std::shared_ptr<const Secret>& key);
  void change_keys(const PendingPointer<void>& pending, KeyChange change,
                   const std::shared_ptr<const Secret>& key);
  void list_keys(const PendingPointer<std::vector<Key>>& pending);
  void next_event(const PendingPointer<Event>& pending);
  void wait_until(const PendingPointer<Members>& pending,
                  const std::function<bool(const Members&)>& holds);
  // Forgets who does not wait any more.
  void sweep();

  // --- For joins
  // Starts an operation of the machine, between turns.
  template <class... Parameters, class... Arguments>
  void operate(Operation operation,
               void (swim::Node::*begin)(TimePoint, swim::OperationId, Parameters...),
               const Arguments&... arguments) {
    if (loop_ == nullptr) return operation(stopped_event());
    operations_.emplace(++last_operation_, std::move(operation));
    (machine().*begin)(loop_->loop().now(), last_operation_, arguments...);
    touch();
  }
  // As Lookups::add.
  void look_up(const Place& place, std::function<bool()> wanted, Lookups::Done done,
               bool reachable = false);
  // It is tried again as long as we run, whatever comes of this join.
  void remember(const Seed& seed);
  [[nodiscard]] bool is_own(const Endpoint& endpoint) const;
  // Calls that in so long, unless the node has ended by then.
  void call_in(Duration span, std::function<void()> what);

  // --- For a layer
  // The machine was called between turns: one is due.
  void touch();
  // Repeats `attempt` while it fails with `busy`, for at most `longest`.
  void send_within(const PendingPointer<void>& pending, Duration longest,
                   CapacityQueue::Attempt attempt);
  // What this turn has sent leaves the process.
  void flush() { link_->send({}); }
  [[nodiscard]] session::Keys& keys() { return session_->keys(); }
  // What a handler runs on, and who is told what it throws.
  [[nodiscard]] Executor executor(SharedLoop& loop);
  [[nodiscard]] std::function<void(std::string)> on_handler_failure(SharedLoop& loop);
  void tell(TimePoint now, Fact::Level level, Fact::Id id, std::span<const Fact::Field> fields);
  void tell(TimePoint now, Fact::Level level, Fact::Id id,
            std::initializer_list<Fact::Field> fields) {
    tell(now, level, id, std::span{fields.begin(), fields.size()});
  }

  // --- Any thread
  [[nodiscard]] static Error stopped() { return {Errc::stopped, {}, "the node has stopped"}; }
  [[nodiscard]] bool handles_here() const { return handled_here_; }
  [[nodiscard]] Published& published() { return published_; }
  [[nodiscard]] const PublishedStates* states() const { return states_.get(); }  // may be null
  [[nodiscard]] EventQueue& events() { return *events_; }
  [[nodiscard]] bool has_handler() const { return handled_; }
  [[nodiscard]] std::uint16_t bind_port() const { return bind_port_; }
  [[nodiscard]] std::size_t max_broadcast_bytes() const { return max_broadcast_bytes_; }

 private:
  using Session = session::Session<Protocol>;
  using Driver = runtime::Driver<Session>;
  struct Watch {
    PendingPointer<Members> pending;
    std::function<bool(const Members&)> holds;
    [[nodiscard]] bool told(const Members& members) const;
  };

  [[nodiscard]] swim::Node& machine() const { return session_->machine().node(); }
  [[nodiscard]] Layer* open_layer() const { return loop_ != nullptr ? layer_.get() : nullptr; }
  [[nodiscard]] Result<void> check_message(std::string_view data) const;
  Result<void> attach(SharedLoop& loop, const Config& config);
  [[nodiscard]] static swim::Event stopped_event();
  void abandon();
  void make_runner(SharedLoop& loop);
  [[nodiscard]] swim::Delegate* delegate();
  void tell_seeds(std::vector<Endpoint> all);
  void publish(TimePoint now);
  void publish_states();
  bool queue_state_events();  // returns false if there are none
  void complete_state_writes();
  void end_operation(const swim::Event& event);
  void fail_sends_after_leave();
  void explain_leaves();
  void retry_sends_later();
  Result<void> add_to_custom_queue(const std::string& data);
  void notice_serf(TimePoint now, const swim::Identity& member);
  void tell_started(TimePoint now, const Config& config);
  // Where we find out ourselves what others are told to reach us by.
  // False for custom and virtual links, which have addresses of their own kind.
  [[nodiscard]] bool has_sockets(const Loop& loop) const {
    return !parts_.link_factory && loop.can_watch();
  }
  [[nodiscard]] std::optional<Endpoint> choose_address(const Config& config, const Loop& loop);
  void follow_address();
  void follow_wall_clock(TimePoint now);
  void tell_address(const OwnAddress::Choice& choice);
  [[nodiscard]] std::vector<Endpoint> some_neighbours() const;

  const Parts parts_;
  const std::shared_ptr<Layer> layer_;
  bool retries_seeds_ = true;
  bool met_serf_ = false;
  std::optional<BroadcastBridge> bridge_;  // to the user's own queue
  const bool handled_;
  bool handled_here_ = false;  // on the loop that our callers turn
  Published published_;
  std::unique_ptr<PublishedStates> states_;  // null without Config::state
  std::vector<WaitingEvent> state_events_;   // they follow the membership events of their turn
  std::vector<std::pair<PendingPointer<Stamp>, Result<Stamp>>> state_writes_;  // of this turn
  std::uint16_t bind_port_ = 0;
  std::size_t max_broadcast_bytes_ = 0;
  std::shared_ptr<EventQueue> events_;
  std::shared_ptr<HandlerRunner> runner_;  // none: no handler, or not begun

  SharedLoop* loop_ = nullptr;  // null: closed
  MembersBuilder members_;
  std::optional<Driver> driver_;
  std::unique_ptr<Loop::Turns> turns_;  // of a link that is not the loop's
  std::unique_ptr<Link> link_;
  std::optional<Session> session_;
  std::map<swim::OperationId, Operation> operations_;
  swim::OperationId last_operation_ = 0;
  std::vector<Watch> watches_;
  std::vector<PendingPointer<void>> leaves_;
  std::unique_ptr<CapacityQueue> waiting_sends_;           // null unless a retry is scheduled
  std::multimap<TimePoint, std::function<void()>> calls_;  // see call_in()
  std::optional<runtime::Alarm> next_call_;
  Lookups lookups_;
  SeedSources sources_;
  KeyUsage key_usage_;
  TimePoint look_at_wall_clock_at_{};
  std::unique_ptr<OwnAddress> address_;  // none: it was given
};

}  // namespace gossipod::cluster
