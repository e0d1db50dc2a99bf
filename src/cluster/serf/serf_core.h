// Runs Serf's state machine on a node: applies its key changes, writes its snapshot, and delivers
// its events to the application.
//
// Threads: the event loop's, unless noted.
#pragma once

#include <gossipod/serf.h>

#include <atomic>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "cluster/engine.h"
#include "cluster/events/handler_runner.h"
#include "cluster/events/serf_queue.h"
#include "cluster/loop/loop_clock.h"
#include "cluster/serf/state_files.h"
#include "serf/machine.h"

namespace gossipod::cluster {

class SerfCore final : public Layer, public std::enable_shared_from_this<SerfCore> {
 public:
  SerfCore(serf::Options options, std::shared_ptr<serf::Handler> handler);

  // --- Any thread but the loop's own
  [[nodiscard]] Result<void> load();  // before any other call
  [[nodiscard]] SerfQueue& events() { return *events_; }
  [[nodiscard]] bool has_handler() const { return runner_ != nullptr; }
  void start_handler(Serf& node) { runner_->start(node); }
  [[nodiscard]] bool name_in_use() const { return name_in_use_; }
  [[nodiscard]] bool rejoining() const { return rejoining_; }
  [[nodiscard]] std::map<std::string, Endpoint> snapshot_peers() const {
    const std::scoped_lock lock{snapshot_peers_mutex_};
    return snapshot_peers_;
  }

  // Null after close().
  [[nodiscard]] const serf::Machine* machine() const { return machine_.get(); }

  // --- Commands, for Gossipod::Impl::call. After close() they fail with `stopped`.
  struct QueryHandle {
    Serf::Query query;
    ReplyQueue& replies;             // owned by `query`
    std::vector<std::string>& lost;  // likewise
  };
  // Completes with the value that `function` returns for the state machine.
  template <class T, class Function>
  void evaluate(const PendingPointer<T>& pending, const Function& function) {
    const auto done = completion(pending);
    if (command()) done(function(*machine_));
  }
  void force_leave(const PendingPointer<void>& pending, const std::string& member, bool prune);
  void set_tags(const PendingPointer<void>& pending, const serf::Tags& tags);
  void event(const PendingPointer<void>& pending, std::string_view name, std::string_view payload,
             bool coalesce);
  void event_within(const PendingPointer<void>& pending, const std::string& name,
                    const std::string& payload, bool coalesce, Duration timeout);
  void query(const PendingPointer<Serf::Query>& pending, const QueryHandle& handle,
             std::string_view name, std::string_view payload, const serf::QueryOptions& options);
  void respond(const PendingPointer<void>& pending, serf::QueryId query, std::string_view payload);
  void keys(const PendingPointer<serf::KeyReport>& pending, serf::KeyAction action,
            const std::shared_ptr<const Secret>& key);

  // --- Layer
  swim::Node& open(NodeCore& core, SharedLoop& loop, const Config& config,
                   const swim::NodeContext& context, TimePoint now) override;
  void close() override;
  void settle(TimePoint now, bool answered) override { machine_->settle(now, answered); }
  void set_time(TimePoint now) override { machine_->set_time(now); }
  [[nodiscard]] TimePoint next_deadline() const override { return machine_->next_deadline(); }
  std::optional<swim::Event> poll_event() override;
  void publish() override;
  void on_state_changed(const StateChanged& change) override;
  void finish() override;
  void release_handler() override {
    if (runner_ != nullptr) runner_->release();
  }
  [[nodiscard]] bool retries_seeds() const override { return options_.retry_seeds; }
  Result<void> begin_join(bool replay, std::function<bool()> running) override;
  void leave(const PendingPointer<void>& pending, bool for_restart) override;
  void remove(const PendingPointer<void>& pending, const std::string& member) override;
  void store_keys(const PendingPointer<void>& pending) override;
  [[nodiscard]] Result<void> check_message(std::string_view data) const override;
  [[nodiscard]] Result<void> check_metadata(std::string_view metadata) const override;
  [[nodiscard]] std::size_t max_event_bytes() const override {
    return options_.user_event_size_limit;
  }
  [[nodiscard]] bool admits_events() const override { return machine_->admits_events(); }
  void send_admitted_event(TimePoint admitted_at, std::string_view name, std::string_view payload,
                           bool coalesce) override;

 private:
  // An order from the cluster or, if `stored` is set, a request to write the current keyring.
  struct KeyTask : serf::KeyOrder {
    serf::Done stored{};
  };

  // For a command between event-loop iterations. Null after close().
  [[nodiscard]] serf::Machine* command();
  // Runs `callback` after this iteration's packets are sent, because it may end the process.
  void when_sent(std::function<void()> callback) { outcomes_.push_back(std::move(callback)); }
  // Completes `pending` after this iteration's packets, or with `stopped` if it is never called.
  template <class T>
  [[nodiscard]] SerfAsync::Done<T> completion(const PendingPointer<T>& pending) {
    const PendingPointer<T> held{pending.get(),
                                 [pending](auto*) { pending->complete(node_stopped()); }};
    return [this, held](Result<T> result) {
      when_sent(
          [held, result = std::move(result)]() mutable { held->complete(std::move(result)); });
    };
  }
  // Any thread, until finish() returns: runs `task` on the loop, unless the node has closed.
  void post(std::function<void()> task);
  void deliver_events();
  void take_key_order(serf::KeyOrder order);
  void begin_key_order();
  void end_key_order(const Result<void>& outcome);
  void log_file_problem(Fact::Level level, const std::string& file, const std::string& reason);

  const serf::Options options_;
  std::shared_ptr<serf::Handler> handler_;  // until the runner has it
  std::shared_ptr<LoopClock> clock_;
  std::shared_ptr<SerfQueue> events_;
  std::shared_ptr<SerfHandlerRunner> runner_;
  NodeCore* core_ = nullptr;
  Engine* engine_ = nullptr;
  SharedLoop* loop_ = nullptr;
  std::unique_ptr<serf::Machine> machine_;
  std::vector<std::function<void()>> outcomes_;
  std::deque<KeyTask> key_orders_;  // the first one is running
  mutable std::mutex snapshot_peers_mutex_;
  std::map<std::string, Endpoint> snapshot_peers_;  // only the event loop changes it
  std::atomic<bool> name_in_use_ = false;
  std::atomic<bool> rejoining_ = false;
  StateFiles::Loaded loaded_;
  const std::shared_ptr<StateFiles> files_;  // shared with `events_`
};

}  // namespace gossipod::cluster
