#include "app/agent/diagnostics/explainer.h"

#include "app/agent/catalog/limits.h"
#include "app/agent/catalog/member_json.h"
#include "app/net/on_io.h"

namespace gossipod::app::agent {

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
  if (++ports_tried_ > client_limits::ports_tried_per_second) return done(PortState::unknown);
  test_port(context_.io, endpoint, done);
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
  if (port == PortState::open && context_.config.accepts(PacketTransport::tls))
    text += " A certificate may also have been rejected; search the log for tls_failed.";
  if (context_.directory.isolated())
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
