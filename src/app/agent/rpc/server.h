// Server: Serf's RPC, on TCP and on Unix sockets.
//
// Threads: the io_context's, which is one. Stop the node before the io_context is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "app/agent/log/log.h"

namespace gossipod::app::agent::rpc {

// What only the agent can do. `done` is called once, on the io_context's thread.
class Backend {
 public:
  virtual ~Backend() = default;
  virtual void join(std::vector<std::string> seeds, serf::Replay replay,
                    SerfAsync::Done<JoinReport> done) = 0;
  // Removes, then sets; keeps the tags file.
  virtual void change_tags(serf::Tags set, std::vector<std::string> remove,
                           SerfAsync::Done<void> done) = 0;
  virtual void leave(SerfAsync::Done<void> done) = 0;
  // A client has asked to leave, and has had its answer or is gone.
  virtual void shut_down() = 0;
  // As JSON; `done` is called on any thread.
  virtual void explain(const std::string& member, const SerfAsync::Done<std::string>& done) = 0;
  virtual void reach(const std::vector<std::string>& members,
                     const SerfAsync::Done<std::string>& done) = 0;
  virtual void on_streamed(const serf::Event& event) = 0;
  // "member-join:" or "user:deploy", and the command.
  [[nodiscard]] virtual std::map<std::string, std::string> event_handlers() const = 0;
};

class Server {
 public:
  struct Counts {
    std::uint64_t accepted = 0;
    std::uint64_t commands = 0;
  };

  // Borrows all four.
  Server(asio::io_context& io, Serf& node, Backend& backend, Log& log, std::string auth_token);
  ~Server();  // closes everything, and removes its Unix sockets
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  // "host:port" or "unix:PATH", as often as needed; says what was bound.
  Result<std::string> listen(std::string_view address);
  // For the clients that stream events.
  void on_event(const serf::Event& event);
  [[nodiscard]] Counts counts() const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace gossipod::app::agent::rpc
