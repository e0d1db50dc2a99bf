// Engine: runs one node's state machine on a loop. It owns the link, the session and their driver,
// and routes the result of each operation to its caller.
//
// Threads: loop thread only. Ownership: borrows the loop while it is open, and `parts` throughout.
#pragma once

#include <gossipod/gossipod.h>
#include <gossipod/swim/node.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "cluster/loop/shared_loop.h"
#include "cluster/protocol.h"
#include "cluster/transport/transport.h"
#include "runtime/driver.h"

namespace gossipod::cluster {

// An operation's connection error has the peer in `field`. Callers get it in `detail`.
[[nodiscard]] inline Error with_peer_in_detail(const Error& error) {
  const bool names_peer = error.code == Errc::connection_failed || error.code == Errc::busy;
  return names_peer ? Error{error.code, {}, to_string(error)} : error;
}

class Engine {
 public:
  using Session = session::Session<Protocol>;
  // Receives an operation's `delayed` events, and then the one event that ends it.
  using Operation = std::function<void(const swim::Event&)>;

  Engine(const Parts& parts, Counters& counters) : parts_{parts}, counters_{counters} {}

  // --- Lifecycle, in this order. If startup fails before open(), only release() is needed.
  Result<void> bind(SharedLoop& shared, const Config& config, bool dual_stack,
                    std::function<void(TimePoint)> after_iteration);
  void open(SharedLoop& shared, const Config& config, Protocol protocol);
  void close();
  void release();
  void fail_operations();

  // --- At any time
  [[nodiscard]] bool is_open() const { return loop_ != nullptr; }
  // False for custom and virtual links, which have addresses of their own kind.
  [[nodiscard]] bool has_sockets() const { return has_sockets_; }
  [[nodiscard]] bool is_own(const Endpoint& endpoint) const;
  [[nodiscard]] Counters& counters() const { return counters_; }
  void log(TimePoint now, Fact::Level level, Fact::Id id,
           std::span<const Fact::Field> fields) const {
    if (level >= parts_.observer->level()) parts_.observer->on_log_record({level, id, now, fields});
  }
  void log(TimePoint now, Fact::Level level, Fact::Id id,
           std::initializer_list<Fact::Field> fields) const {
    log(now, level, id, std::span{fields.begin(), fields.size()});
  }
  // Starts an operation between event-loop iterations. It fails at once if the engine is closed.
  template <class Begin, class... Arguments>
  void operate(Operation operation, Begin begin, const Arguments&... arguments) {
    if (!is_open()) return fail(operation);
    operations_.emplace(++last_operation_, std::move(operation));
    (machine().*begin)(now(), last_operation_, arguments...);
    touch();
  }
  void on_operation_event(const swim::Event& event);

  // --- Only while it is open
  [[nodiscard]] SharedLoop& shared() const { return *loop_; }
  [[nodiscard]] TimePoint now() const { return loop_->loop().now(); }
  [[nodiscard]] Link& link() const { return *link_; }  // from bind() on
  [[nodiscard]] Session& session() { return *session_; }
  [[nodiscard]] swim::Node& machine() const { return session_->machine().node(); }
  // Schedules an iteration, because the state machine was called outside of one.
  void touch();
  // Runs that iteration now, and flushes it.
  void finish_iteration();
  // Call once per iteration.
  void update_transport(TimePoint now, Stats& gauges);
  // For swim::NodeContext; from bind() on.
  [[nodiscard]] std::function<void(const Endpoint&, Duration)> use_connection();
  // Hands this iteration's packets to the kernel.
  void flush() { link_->send({}); }

 private:
  static void fail(const Operation& operation);
  [[nodiscard]] Result<std::unique_ptr<Link>> attach(Loop& loop, const Config& config,
                                                     bool dual_stack);

  const Parts& parts_;
  Counters& counters_;
  SharedLoop* loop_ = nullptr;  // null unless it is open
  bool has_sockets_ = false;
  std::optional<runtime::Driver<Session>> driver_;
  std::optional<Transport> transport_;  // none for a custom link that carries its own packets
  Sink* sink_ = nullptr;                // of the loop: the driver, or a decorator
  std::unique_ptr<Loop::Turns> turns_;  // for a custom link
  std::unique_ptr<Link> own_link_;      // without a transport
  Link* link_ = nullptr;
  std::optional<Session> session_;
  std::map<swim::OperationId, Operation> operations_;
  swim::OperationId last_operation_ = 0;
};

}  // namespace gossipod::cluster
