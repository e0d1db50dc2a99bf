// SharedLoop: a loop and what the nodes on it share: identities, the memory of a turn, the thread
// of their handlers; the way into the loop from other threads; and the thread that turns it, if the
// loop is ours and not brought along.
//
// Threads: start(), stop(), post(), forked() and why_not() on any but the loop's own, everything
// else on the loop's. Ownership: the faces of the nodes and the host keep this, and this keeps the
// loop; what runs on the loop never keeps this, or a loop could be destroyed by its own turn.
#pragma once

#include <gossipod/config.h>
#include <gossipod/loop.h>
#include <gossipod/session/session.h>
#include <gossipod/swim/identity.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "cluster/loop/dispatcher.h"
#include "runtime/posix/fork_mark.h"
#include "runtime/turn_buffers.h"

namespace gossipod::cluster {

class NodeCore;

// A deleter. In a child after fork() nothing is ended: the thread to wait for does not exist there,
// and closing would tell the kernel about sockets, and a ring or an epoll set, that the parent goes
// on using. So what a node consists of is left as it is, for as long as the child lives.
struct LeaveInFork {
  template <class T>
  void operator()(T* what) const {
    if (!what->forked()) delete what;
  }
};

struct OwnLoop {
  std::shared_ptr<Loop> loop;
  std::string why_portable;  // why it is not the fast body; empty: it is, or the body was named
  bool refused = false;      // by this machine: somebody may want to change that
};
// The best body on this machine. unsupported: this library was built without that one, or the
// kernel or the sandbox refuses it; the detail says which.
[[nodiscard]] Result<OwnLoop> make_own_loop(Body body);

class SharedLoop : public std::enable_shared_from_this<SharedLoop> {
 public:
  // A loop of our own, on a thread of its own.
  [[nodiscard]] static Result<std::shared_ptr<SharedLoop>> start(Body body);
  // The one around this loop; made if there is none. On the loop's thread.
  [[nodiscard]] static std::shared_ptr<SharedLoop> around(const std::shared_ptr<Loop>& loop);
  ~SharedLoop() { stop(); }
  SharedLoop(const SharedLoop&) = delete;
  SharedLoop& operator=(const SharedLoop&) = delete;

  // Closes all nodes and ends the thread, if it is ours; everything that was posted before is run.
  // Idempotent.
  void stop();
  // Runs the task on the loop's thread, unless the loop has ended: then it says false.
  bool post(std::function<void()> task);
  // This process is a copy of the one that turns the loop: whatever is done here, a lock that some
  // thread of the other had at that moment would be waited for in vain, and what is shared with it,
  // sockets above all, is not ours to touch.
  [[nodiscard]] bool forked() const { return mark_.forked(); }
  // Why post() said false.
  [[nodiscard]] Error why_not() const;
  [[nodiscard]] bool on_its_thread() const {
    return thread_id_.load(std::memory_order_relaxed) == std::this_thread::get_id();
  }

  [[nodiscard]] Loop& loop() { return *own_.loop; }
  [[nodiscard]] const std::string& why_portable() const { return own_.why_portable; }
  // True once, if this machine refuses the fast body.
  [[nodiscard]] bool warn_of_why() { return std::exchange(own_.refused, false); }
  [[nodiscard]] const std::shared_ptr<swim::IdentityPool>& pool() const { return pool_; }
  [[nodiscard]] session::Scratch& scratch() { return scratch_; }
  [[nodiscard]] runtime::TurnBuffers& buffers() { return buffers_; }
  [[nodiscard]] const Dispatcher& dispatcher() const { return dispatcher_; }
  [[nodiscard]] Stats& gauges() { return gauges_; }
  [[nodiscard]] std::uint64_t draw_seed();
  // The nodes that run here.
  [[nodiscard]] std::vector<NodeCore*>& nodes() { return nodes_; }

 private:
  explicit SharedLoop(OwnLoop loop);
  void run();

  OwnLoop own_;
  std::shared_ptr<swim::IdentityPool> pool_;
  session::Scratch scratch_;
  runtime::TurnBuffers buffers_;
  Dispatcher dispatcher_;
  Stats gauges_;  // where a node's gauges are put together
  std::vector<NodeCore*> nodes_;
  runtime::ForkMark mark_;
  std::mutex post_mutex_;
  bool ended_ = false;  // no task is accepted any more
  bool ending_ = false;
  std::atomic<std::thread::id> thread_id_;  // none: not ours, or ended
  std::mutex thread_mutex_;
  std::thread thread_;  // none: the loop is turned by others
};

}  // namespace gossipod::cluster
