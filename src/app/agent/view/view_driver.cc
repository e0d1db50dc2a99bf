#include "app/agent/view/view_driver.h"

#include <gossipod/async.h>

#include <ranges>
#include <utility>

#include "app/net/on_io.h"

namespace gossipod::app::agent {
namespace {

std::set<Endpoint> snapshot_endpoints(const Serf& node) {
  return {std::from_range, std::views::values(node.snapshot_peers())};
}

}  // namespace

ViewDriver::ViewDriver(asio::io_context& io, const Serf& node, const Config& config,
                       const Settings& settings, ViewListener on_change)
    : io_{io},
      node_{node},
      on_change_{std::move(on_change)},
      machine_{std::chrono::steady_clock::now(), node.node().local_member(),
               config.probing_interval, settings, snapshot_endpoints(node)} {
  update();
}

void ViewDriver::on_event(const Event& event) {
  if (event.kind == Event::Kind::message) return;
  machine_.on_event(std::chrono::steady_clock::now(), event);
  update();
}

void ViewDriver::on_removed(const Member& member) {
  machine_.on_removed(member);
  update();
}

void ViewDriver::on_progress(JoinProgress progress) {
  machine_.on_progress(progress);
  update();
}

void ViewDriver::update() {
  const auto now = std::chrono::steady_clock::now();
  const ViewMachine::Output output =
      machine_.update(now, {node_.node().members().size(), node_.rejoining(), node_.name_in_use()});
  for (const std::string& name : output.probes) {
    const auto done = on_io<Duration>(io_, [this](const Result<Duration>& round_trip) {
      if (!round_trip) return;
      machine_.on_response(std::chrono::steady_clock::now());
      update();
    });
    output.udp_only ? Async::ping(node_.node(), name, {}, done)
                    : Async::probe(node_.node(), name, {}, done);
  }
  call_after(timer_, output.next_update - now, [this] {
    if (machine_.state() != ViewMachine::State::connected)
      machine_.on_snapshot(snapshot_endpoints(node_));
    update();
  });
  if (std::exchange(view_, output.view) != output.view) on_change_(output.view);
}

}  // namespace gossipod::app::agent
