// NodeCore: the components of one node, and the order in which they start, finish an event-loop
// iteration and stop.
//
// Threads: the loop's, but for what says otherwise. Ownership: the face and the tasks it posts keep
// it; it does not keep its loop, and closed it does not touch it.
#pragma once

#include <gossipod/gossipod.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <tuple>

#include "cluster/broadcast_bridge.h"
#include "cluster/commands.h"
#include "cluster/events/handler_runner.h"
#include "cluster/publisher.h"

namespace gossipod::cluster {

class NodeCore : public std::enable_shared_from_this<NodeCore> {
 public:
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

  // The component or layer of that type.
  template <class Part>
  [[nodiscard]] Part& part() {
    if constexpr (std::is_base_of_v<Layer, Part>) {
      return static_cast<Part&>(*layer_);
    } else {
      return std::get<Part&>(std::tie(*this, engine_, publisher_, addresses_, intake_, commands_));
    }
  }
  // Forgets who does not wait any more.
  void sweep();
  // What a handler runs on, and who is told what it throws.
  [[nodiscard]] Executor executor(SharedLoop& loop);
  [[nodiscard]] std::function<void(std::string)> on_handler_failure(SharedLoop& loop);

  // --- Any thread
  [[nodiscard]] bool handles_here() const { return handled_here_; }
  [[nodiscard]] Published& published() { return published_; }
  [[nodiscard]] const PublishedStates* states() const { return publisher_.states(); }  // or null
  [[nodiscard]] EventQueue& events() { return *publisher_.events(); }
  [[nodiscard]] SendQueue* send_queue() const { return intake_.queue(); }  // or null
  [[nodiscard]] bool has_unpublished_events() const { return intake_.has_unpublished_events(); }
  [[nodiscard]] bool accepts_data(std::string_view data) const {
    return !layer_ || layer_->check_message(data);
  }
  [[nodiscard]] bool has_handler() const { return parts_.handler != nullptr; }
  [[nodiscard]] std::uint16_t bind_port() const { return bind_port_; }
  [[nodiscard]] std::size_t max_broadcast_bytes() const { return max_broadcast_bytes_; }

 private:
  [[nodiscard]] swim::Delegate* delegate();
  void after_iteration(TimePoint now);
  void tell_started(TimePoint now, const Config& config);
  void follow_wall_clock(TimePoint now);

  const Parts parts_;
  const std::shared_ptr<Layer> layer_;
  std::optional<BroadcastBridge> bridge_;  // to the user's own queue
  bool handled_here_ = false;              // on the loop that our callers turn
  std::uint16_t bind_port_ = 0;
  std::size_t max_broadcast_bytes_ = 0;
  TimePoint look_at_wall_clock_at_{};
  Published published_;
  Engine engine_{parts_, published_.counters()};
  Timers timers_;
  Publisher publisher_{engine_, published_, layer_.get(), has_handler()};
  Addresses addresses_{engine_};
  SendIntake intake_{engine_, timers_, published_, layer_.get()};
  Commands commands_{engine_, timers_,      addresses_,
                     intake_, layer_.get(), parts_.user_broadcasts.get()};
  std::shared_ptr<HandlerRunner> runner_;  // none: no handler, or not begun
};

}  // namespace gossipod::cluster
