// Gossipod::Impl: the face of one node. A command is a function of one of NodeCore's parts; call()
// runs it on the loop's thread, and either waits for its outcome or has it told.
#pragma once

#include <gossipod/assert.h>
#include <gossipod/gossipod.h>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

#include "cluster/loop/shared_loop.h"
#include "cluster/node_core.h"
#include "cluster/pending.h"

namespace gossipod::inline v0 {

class Gossipod::Impl : public std::enable_shared_from_this<Impl> {
 public:
  // A command that can take no time worth naming still has to wait for its turn.
  static constexpr Duration answer_timeout = std::chrono::minutes{1};
  template <class Part, class T, class... Parameters>
  using Command = void (Part::*)(const cluster::PendingPointer<T>&, Parameters...);

  // On Parts::loop, or on one of its own. `layer` may be null.
  static Result<Gossipod> start(const Config& config, const Parts& parts,
                                const std::shared_ptr<cluster::Layer>& layer);
  // No loop: on Parts::loop. The loop may be the node's alone, and end with it.
  static Result<Gossipod> start(const Config& config, const Parts& parts,
                                std::shared_ptr<cluster::SharedLoop> loop, bool ends_loop,
                                const std::shared_ptr<cluster::Layer>& layer = nullptr);
  ~Impl() { stop(); }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;
  void stop();

  // The two last steps of a start. With a layer, its owner takes them.
  void start_handler();
  void release_handlers();
  // The handler's reference to the node keeps this alive, so the node's destructor must drop it.
  void drop_handler_node() {
    if (const auto node = std::move(handler_node_)) node->impl_ = nullptr;
  }

  // Runs a command and waits for its outcome.
  template <class Part, class T, class... Parameters, class... Arguments>
  Result<T> call(Duration timeout, Command<Part, T, Parameters...> command,
                 Arguments... arguments) {
    const auto self = shared_from_this();  // somebody may destroy the Gossipod meanwhile
    const auto pending = std::make_shared<cluster::Pending<T>>();
    begin(pending, {}, bind(pending, command, std::move(arguments)...));
    return wait(*pending, timeout);
  }
  // Runs a command and has its outcome told, unless it is cancelled before.
  template <class Part, class T, class... Parameters, class... Arguments>
  void call(const std::stop_token& cancel, std::function<void(Result<T>)> done,
            Command<Part, T, Parameters...> command, Arguments... arguments) {
    const auto pending = std::make_shared<cluster::Pending<T>>(std::move(done));
    begin(pending, cancel, bind(pending, command, std::move(arguments)...));
  }

  // Queues the message for the loop if there is credit for it. Otherwise it needs a call().
  [[nodiscard]] bool hand_over(const cluster::QueuedSend& send);
  // True if Serf events were sent that this thread could wait for.
  [[nodiscard]] bool has_unpublished_events() const;

  // The two halves of a call: `command` on the loop's thread, then the outcome.
  template <class Pending>
  void begin(const std::shared_ptr<Pending>& pending, const std::stop_token& cancel,
             std::function<void(cluster::NodeCore&)> command) {
    // A delegate or an observer that calls the node would wait for itself.
    GOSSIPOD_ASSERT(forked() || !loop_->on_its_thread());
    if (cancel.stop_possible()) pending->cancel_with(cancel, sweeper());
    if (pending->over()) return;
    const bool posted =
        loop_->post([pending, core = core_, command = std::move(command)]() mutable {
          // The node ends here or with its face, and not when the loop destroys its tasks.
          const auto held = std::move(core);
          held->template part<cluster::SendIntake>().settle();
          if (!pending->cancelled()) command(*held);
        });
    if (!posted) pending->complete(why_not());
  }
  template <class T>
  Result<T> wait(cluster::Pending<T>& pending, Duration timeout) {
    auto result = pending.wait(loop(), timeout);
    if (pending.given_up()) sweeper()();
    return result;
  }

  std::shared_ptr<cluster::Join> begin_join(std::span<const std::string> seeds,
                                            const JoinOptions& options,
                                            cluster::Pending<JoinReport>::Done done = {},
                                            std::optional<Duration> timeout = std::nullopt,
                                            bool replay = false);
  [[nodiscard]] std::vector<cluster::Seed> parse(std::span<const std::string> seeds) const;
  [[nodiscard]] cluster::NodeCore& core() { return *core_; }
  [[nodiscard]] Loop& loop() { return loop_->loop(); }
  // True in the child of a process that forked: there this does nothing, and says so.
  [[nodiscard]] bool forked() const { return loop_->forked(); }
  [[nodiscard]] Error why_not() const { return loop_->why_not(); }

 private:
  Impl(std::shared_ptr<cluster::SharedLoop> loop, std::shared_ptr<cluster::NodeCore> core,
       bool ends_loop)
      : loop_{std::move(loop)}, core_{std::move(core)}, ends_loop_{ends_loop} {}
  template <class Pointer, class Part, class Function, class... Arguments>
  static std::function<void(cluster::NodeCore&)> bind(const Pointer& pending,
                                                      Function Part::*command,
                                                      Arguments... arguments) {
    return [pending, command, ... arguments = std::move(arguments)](cluster::NodeCore& core) {
      (core.part<Part>().*command)(pending, arguments...);
    };
  }
  // Any thread, any time later: the node forgets those who no longer wait.
  [[nodiscard]] std::function<void()> sweeper() const;

  const std::shared_ptr<cluster::SharedLoop> loop_;
  const std::shared_ptr<cluster::NodeCore> core_;
  const bool ends_loop_;
  std::unique_ptr<Gossipod> handler_node_;
};

}  // namespace gossipod::inline v0
