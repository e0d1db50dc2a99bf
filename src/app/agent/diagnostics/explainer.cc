#include "app/agent/diagnostics/explainer.h"

#include <sys/socket.h>

#include <asio/posix/stream_descriptor.hpp>
#include <cerrno>
#include <memory>

#include "app/agent/catalog/limits.h"
#include "app/agent/catalog/member_json.h"
#include "app/net/on_io.h"
#include "app/net/socket_address.h"

namespace gossipod::app::agent {
namespace {

PortState port_state(int error) {
  if (error == 0 || error == ECONNRESET) return PortState::open;
  return error == ECONNREFUSED ? PortState::refused : PortState::silent;
}

}  // namespace

void Explainer::explain(const std::string& name, const SerfAsync::Done<Json>& done) {
  const MemberRecord* member = context_.directory.find(name);
  if (member == nullptr) return done(unknown_member(name));
  const auto finish = [this, name, done](PortState port) {
    estimate(name, [=, this](std::optional<Duration> time) { done(report(name, port, time)); });
  };
  const bool failing = member->state == MemberState::suspect || member->state == MemberState::dead;
  failing ? try_port(member->endpoint, finish) : finish(PortState::unknown);
}

void Explainer::try_port(const Endpoint& endpoint, const std::function<void(PortState)>& done) {
  if (const auto now = std::chrono::steady_clock::now(); now >= second_ends_) {
    second_ends_ = now + std::chrono::seconds{1};
    ports_tried_ = 0;
  }
  const auto addresses = SocketAddress::resolve(to_string(endpoint));  // numeric, never blocks
  if (!addresses || ++ports_tried_ > client_limits::ports_tried_per_second)
    return done(PortState::unknown);
  const SocketAddress& address = addresses->front();
  const int descriptor =
      ::socket(address.storage.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (descriptor < 0) return done(PortState::unknown);
  const int error = ::connect(descriptor, address.get(), address.size) == 0 ? 0 : errno;
  const auto socket = std::make_shared<asio::posix::stream_descriptor>(context_.io, descriptor);
  if (error != EINPROGRESS) return done(port_state(error));

  const auto timer = std::make_shared<asio::steady_timer>(context_.io);
  call_after(*timer, std::chrono::seconds{1}, [socket] { socket->cancel(); });
  socket->async_wait(
      asio::posix::descriptor_base::wait_write, [socket, timer, done](std::error_code cancelled) {
        int outcome = ETIMEDOUT;
        socklen_t size = sizeof(outcome);
        if (!cancelled)
          ::getsockopt(socket->native_handle(), SOL_SOCKET, SO_ERROR, &outcome, &size);
        timer->cancel();
        done(port_state(outcome));
      });
}

void Explainer::estimate(const std::string& name,
                         const std::function<void(std::optional<Duration>)>& done) {
  constexpr std::size_t estimates_max = 32;
  if (estimates_ == estimates_max) return done(std::nullopt);
  ++estimates_;
  const auto callback = on_io<Duration>(context_.io, [this, done](const Result<Duration>& time) {
    --estimates_;
    done(time ? std::optional{*time} : std::nullopt);
  });
  context_.on_agent([&node = context_.node, name, callback] { callback(node.rtt(name)); });
}

Result<Json> Explainer::report(const std::string& name, PortState port,
                               std::optional<Duration> estimate) const {
  const MemberRecord* member = context_.directory.find(name);
  if (member == nullptr) return unknown_member(name);
  if (member->state == MemberState::alive) port = PortState::unknown;  // it has recovered
  const std::vector<Step> history = context_.recorder.history(name);
  std::string text =
      explanation(*member, history, context_.monitor.find(name).value_or(MemberStats{}), port);
  if (context_.directory.blind())
    text += " This agent is isolated, so its view of the cluster is unreliable.";
  Json json = member_json(*member, context_.monitor);
  // The incarnation increases without an event if this agent never received the suspicion.
  const Members current = context_.node.node().members();
  if (const MemberEntry* entry = current.find(name))
    json["incarnation"] = entry->incarnation().value();
  json["estimated_rtt_us"] = microseconds_json(estimate);
  json["explanation"] = text;
  json["history"] = history_json(history);
  return json;
}

}  // namespace gossipod::app::agent
