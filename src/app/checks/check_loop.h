// CheckLoop: the event loop and the limited resources that all checks of a process share.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <cstddef>
#include <functional>
#include <future>
#include <list>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "app/net/socket_address.h"
#include "app/os/leftovers.h"

struct ssl_ctx_st;

namespace gossipod::app {

class CheckLoop {
 public:
  using Lookup = std::shared_future<Result<std::vector<SocketAddress>>>;

  explicit CheckLoop(asio::io_context& io);

  [[nodiscard]] asio::io_context& io() { return io_; }
  // Asks the system's resolver on a thread, or shares a lookup that is still running. Asio's
  // resolver would run all lookups in turn, and wait for them at exit. The result is not
  // valid() if no thread could be started.
  [[nodiscard]] Lookup look_up(const std::string& host);
  [[nodiscard]] Leftovers& leftovers() { return leftovers_; }
  // Null until the first HTTPS check sets it.
  [[nodiscard]] std::shared_ptr<ssl_ctx_st>& tls_context() { return tls_context_; }

  // Calls `start`, in the order of the requests, once one more run leaves enough descriptors for
  // the rest of the process.
  void acquire(const void* owner, std::function<void()> start);
  // Ends the run of `owner`, or cancels its request.
  void release(const void* owner);

 private:
  void start_next();

  asio::io_context& io_;
  std::map<std::string, Lookup> lookups_;
  bool has_looked_up_ = false;
  Leftovers leftovers_;
  std::shared_ptr<ssl_ctx_st> tls_context_;
  const std::size_t runs_max_;
  std::set<const void*> running_;
  std::list<std::pair<const void*, std::function<void()>>> waiting_;
  asio::steady_timer next_{io_};
};

}  // namespace gossipod::app
