// ClientBackend: routes the requests of RPC and HTTP clients to the agent's components.
//
// Threads: the io_context's. Ownership: borrows the components.
#pragma once

#include "app/agent/catalog/service_discovery.h"
#include "app/agent/joiner.h"
#include "app/agent/scripts/scripts.h"
#include "app/agent/services/local_services.h"
#include "app/agent/tag_keeper.h"

namespace gossipod::app::agent {

class ClientBackend final : public rpc::Backend {
 public:
  struct Lifecycle {
    std::function<void(SerfAsync::Done<void>)> leave;
    std::stop_token leave_ended;
    std::function<void()> shut_down;
  };

  ClientBackend(Joiner& joiner, TagKeeper& tags, LocalServices& services,
                ServiceDiscovery& discovery, const Scripts& scripts, Lifecycle lifecycle)
      : joiner_{joiner},
        tags_{tags},
        services_{services},
        discovery_{discovery},
        scripts_{scripts},
        lifecycle_{std::move(lifecycle)} {}

  void join(std::vector<std::string> seeds, serf::Replay replay,
            SerfAsync::Done<JoinReport> done) override {
    joiner_.join(seeds, replay, std::move(done));
  }
  void on_view(const View& view) { view_ = view; }
  [[nodiscard]] View view() const override { return view_; }
  void change_tags(serf::Tags set, std::vector<std::string> remove,
                   SerfAsync::Done<void> done) override {
    tags_.change({std::move(set), std::move(remove), std::move(done)});
  }
  void leave(SerfAsync::Done<void> done) override { lifecycle_.leave(std::move(done)); }
  [[nodiscard]] std::stop_token leave_ended() const override { return lifecycle_.leave_ended; }
  void shut_down() override { lifecycle_.shut_down(); }
  void maintain(const rpc::MaintenanceChange& change, SerfAsync::Done<void> done) override {
    services_.maintain(change, std::move(done));
  }
  [[nodiscard]] std::string local_services() const override { return services_.json(); }
  void services(const std::string& name, bool all,
                const SerfAsync::Done<std::string>& done) override {
    discovery_.services(name, all, done);
  }
  void explain(const std::string& member, const SerfAsync::Done<std::string>& done) override {
    discovery_.explain(member, done);
  }
  void reach(const std::vector<std::string>& members,
             const SerfAsync::Done<std::string>& done) override {
    discovery_.reach(members, done);
  }
  void on_streamed(const serf::Event& event) override {
    discovery_.on_delivered(event, ServiceDiscovery::Receiver::rpc);
  }
  [[nodiscard]] std::map<std::string, std::string> event_handlers() const override {
    std::map<std::string, std::string> handlers;
    for (const auto& [filter, command] : scripts_.configured())
      handlers[filter.event + ":" + filter.name] = command;
    return handlers;
  }

 private:
  Joiner& joiner_;
  TagKeeper& tags_;
  LocalServices& services_;
  ServiceDiscovery& discovery_;
  const Scripts& scripts_;
  const Lifecycle lifecycle_;
  View view_;
};

}  // namespace gossipod::app::agent
