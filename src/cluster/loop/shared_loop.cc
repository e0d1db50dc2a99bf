#include "cluster/loop/shared_loop.h"

#include <gossipod/assert.h>

#include <chrono>
#include <utility>

#include "cluster/loop/own_thread.h"
#include "cluster/loop/system_errors.h"
#include "cluster/node_core.h"
#include "runtime/random_number.h"

#ifdef GOSSIPOD_WITH_ASIO
#include "runtime/reactor/asio_loop.h"
#endif
#ifdef GOSSIPOD_WITH_IO_URING
#include "runtime/io_uring/uring_loop.h"
#endif

namespace gossipod::cluster {
namespace {

#ifdef GOSSIPOD_WITH_IO_URING
constexpr bool has_fast = true;
#else
constexpr bool has_fast = false;
#endif

Result<std::unique_ptr<Loop>> make_fast() {
#ifdef GOSSIPOD_WITH_IO_URING
  return runtime::make_uring_loop();
#else
  return Error{Errc::unsupported, "io_backend",
               "io_uring: this I/O backend is not included in this build (GOSSIPOD_IO_URING)"};
#endif
}

Result<std::unique_ptr<Loop>> make_portable() {
#ifdef GOSSIPOD_WITH_ASIO
  return runtime::make_asio_loop();
#else
  return Error{Errc::unsupported, "io_backend",
               "asio: this I/O backend is not included in this build (GOSSIPOD_ASIO)"};
#endif
}

}  // namespace

Result<OwnLoop> make_own_loop(Body body) {
  auto first = body == Body::asio ? make_portable() : make_fast();
  if (first) return OwnLoop{*std::move(first), {}, false};
  if (body != Body::automatic) return first.error();
  auto second = make_portable();
  if (second) return OwnLoop{*std::move(second), first.error().detail, has_fast};
  return Error{Errc::unsupported, "io_backend",
               first.error().detail + "; " + second.error().detail +
                   "; supply an event loop in Components::loop"};
}

SharedLoop::SharedLoop(OwnLoop loop)
    : own_{std::move(loop)},
      pool_{std::make_shared<swim::IdentityPool>(runtime::random_number(own_.loop->entropy()))} {}

Result<std::shared_ptr<SharedLoop>> SharedLoop::start(Body body) {
  return catch_system_error([body]() -> Result<std::shared_ptr<SharedLoop>> {
    auto own = make_own_loop(body);
    if (!own) return own.error();
    std::shared_ptr<SharedLoop> made{new SharedLoop{*std::move(own)}, LeaveInFork{}};
    made->thread_ = own_thread([loop = made.get()] { loop->run(); });
    return made;
  });
}

std::shared_ptr<SharedLoop> SharedLoop::around(const std::shared_ptr<Loop>& loop) {
  if (auto known = std::static_pointer_cast<SharedLoop>(loop->attachment().lock())) return known;
  std::shared_ptr<SharedLoop> made{new SharedLoop{{loop, {}, false}}, LeaveInFork{}};
  loop->attachment() = made;
  return made;
}

void SharedLoop::run() {
  thread_id_ = std::this_thread::get_id();
  while (!ending_) loop().turn(std::chrono::hours{1});
  {
    const std::scoped_lock lock{post_mutex_};
    ended_ = true;
  }
  // Run tasks that were posted after the stop request, because callers may be waiting for them.
  bool drained = false;
  loop().post([&drained] { drained = true; });
  while (!drained) loop().turn(Duration{0});
  // Thread ids are reused, and a new thread with this id may call the node.
  thread_id_ = std::thread::id{};
}

void SharedLoop::stop() {
  if (forked()) return;
  GOSSIPOD_ASSERT(!on_its_thread());  // a delegate or an observer must not call the node
  std::vector<std::shared_ptr<NodeCore>> closed;
  {
    const std::scoped_lock lock{thread_mutex_};
    if (!thread_.joinable()) return;
    post([&] {
      for (NodeCore* node : std::vector<NodeCore*>{nodes_}) {
        closed.push_back(node->shared_from_this());
        node->close();
      }
      ending_ = true;
    });
    thread_.join();
  }
  for (const auto& node : closed) node->stop_handler();
}

bool SharedLoop::post(std::function<void()> task) {
  if (forked()) return false;
  const std::scoped_lock lock{post_mutex_};
  if (ended_) return false;
  loop().post(std::move(task));
  return true;
}

Error SharedLoop::why_not() const {
  return {Errc::stopped,
          {},
          forked() ? "the node belongs to the parent process and cannot be used after a fork"
                   : "the node has stopped"};
}

std::uint64_t SharedLoop::draw_seed() { return runtime::random_number(loop().entropy()); }

}  // namespace gossipod::cluster
