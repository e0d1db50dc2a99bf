// Server: serves Serf's RPC protocol on TCP and Unix sockets.
//
// Runs on the io_context's single thread. Stop the node before destroying the io_context.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "app/agent/log/log.h"
#include "app/agent/view/view.h"
#include "app/services/service_change.h"

namespace gossipod::app::agent::rpc {

// Drains or restores one of the agent's services, or its whole host.
struct MaintenanceChange {
  bool enable = false;
  std::string service{};  // NAME, NAME:PORT or an id; empty means the host
  std::string reason{};
};

// The operations that the agent implements. `done` is called once, on the io_context's thread.
class Backend {
 public:
  virtual ~Backend() = default;
  virtual void join(std::vector<std::string> seeds, serf::Replay replay,
                    SerfAsync::Done<JoinReport> done) = 0;
  [[nodiscard]] virtual View view() const { return {}; }
  // Removes tags, then sets tags, and updates the tags file.
  virtual void change_tags(serf::Tags set, std::vector<std::string> remove,
                           SerfAsync::Done<void> done) = 0;
  virtual void leave(SerfAsync::Done<void> done) = 0;
  // Stopped once a leave has ended. An event that is accepted after that may be lost.
  [[nodiscard]] virtual std::stop_token leave_ended() const { return {}; }
  // Called after a client that requested a leave has received its response or disconnected.
  virtual void shut_down() = 0;
  // Completes once the change is stored and gossiped. Errors: unknown_member (no such service),
  // invalid_config, too_large, system (it could not be stored), timed_out.
  virtual void maintain(const MaintenanceChange& change, SerfAsync::Done<void> done) = 0;
  // JSON: this agent's services, with their checks and maintenance state.
  [[nodiscard]] virtual std::string local_services() const = 0;
  // These three return JSON and may call `done` on any thread.
  virtual void services(const std::string& name, bool all,
                        const SerfAsync::Done<std::string>& done) = 0;
  virtual void explain(const std::string& member, const SerfAsync::Done<std::string>& done) = 0;
  virtual void reach(const std::vector<std::string>& members,
                     const SerfAsync::Done<std::string>& done) = 0;
  virtual void on_streamed(const serf::Event& event) = 0;
  // Maps each filter, such as "member-join:" or "user:deploy", to its command.
  [[nodiscard]] virtual std::map<std::string, std::string> event_handlers() const = 0;
};

class Server {
 public:
  struct Counts {
    std::uint64_t accepted = 0;
    std::uint64_t commands = 0;
  };

  // The five references must outlive the server.
  Server(asio::io_context& io, Serf& node, const Config& config, Backend& backend, Log& log,
         std::string auth_token);
  ~Server();  // closes all connections and removes its Unix sockets
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  // Adds a listener on "host:port" or "unix:PATH" and returns the bound address.
  Result<std::string> listen(std::string_view address);
  // Forwards an event to the clients that stream events.
  void on_event(const serf::Event& event);
  void on_service_change(const ServiceChange& change);
  void on_state_changed(const StateChanged& change);
  [[nodiscard]] Counts counts() const;
  // True while a client that requested a leave is connected. Backend::shut_down follows for each.
  [[nodiscard]] bool has_leave_client() const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace gossipod::app::agent::rpc
