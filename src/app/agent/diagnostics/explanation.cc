#include "app/agent/diagnostics/explanation.h"

#include <algorithm>
#include <format>
#include <vector>

#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

using StepKind = Step::Kind;

constexpr const char* process_gone = "the process is down, but its host is up";

std::string time_of_day(WallTime time) {
  const std::time_t seconds = std::chrono::system_clock::to_time_t(time);
  return local_time(local_time("%F", seconds) == local_time("%F") ? "%T" : "%F %T", seconds);
}

std::string time_between(WallTime from, WallTime to) {
  const double seconds = std::max(std::chrono::duration<double>{to - from}.count(), 0.0);
  if (seconds < 1) return std::format("{:.0f} ms", seconds * 1000);
  return seconds < 120 ? std::format("{:.1f} s", seconds) : std::format("{:.0f} min", seconds / 60);
}

std::string death_text(const Step& step) {
  std::string declared = "declared failed by " + step.by;
  if (step.evidence == Evidence::none) return declared;
  if (step.evidence == Evidence::silence)
    return declared + "; it did not respond or refute the suspicion";
  return std::format("{}; {}its port refused connections: {}", declared,
                     step.evidence == Evidence::bond_ended ? "a TCP connection closed, then " : "",
                     process_gone);
}

// A member's most recent incident, from the first symptom to its recovery.
struct Incident {
  const Step* failed_probe = nullptr;  // this agent's probe, before the suspicion
  const Step* suspicion = nullptr;
  std::vector<std::string> peers;  // those that confirmed the suspicion
  const Step* death = nullptr;
  const Step* leave = nullptr;
  const Step* recovery = nullptr;
};

Incident last_incident(std::span<const Step> history) {
  Incident incident;
  const Step* failed_probe = nullptr;
  for (const Step& step : history) {
    const bool gone = step.kind == StepKind::dead || step.kind == StepKind::leave;
    if (step.kind == StepKind::suspect || (gone && incident.recovery != nullptr)) incident = {};
    if (step.kind == StepKind::suspect) {
      incident.suspicion = &step;
      if (step.cause == Cause::own_probe) incident.failed_probe = failed_probe;
    } else if (step.kind == StepKind::probe_failed) {
      failed_probe = &step;
    } else if (step.kind == StepKind::confirmed) {
      if (std::ranges::count(incident.peers, step.by) == 0) incident.peers.push_back(step.by);
    } else if (gone) {
      (step.kind == StepKind::dead ? incident.death : incident.leave) = &step;
    } else if (step.kind == StepKind::join || step.kind == StepKind::alive) {
      incident.recovery = &step;
      failed_probe = nullptr;
    }
  }
  return incident;
}

std::string incident_text(const Incident& incident) {
  std::vector<std::string> clauses;
  if (const Step* suspicion = incident.suspicion) {
    const bool probed = incident.failed_probe != nullptr &&
                        suspicion->at - incident.failed_probe->at < std::chrono::seconds{30};
    const WallTime began = probed ? incident.failed_probe->at : suspicion->at;
    clauses.push_back(std::format("first suspected by {} {}at {}", suspicion->by,
                                  probed ? "after a failed probe " : "", time_of_day(began)));
    if (!incident.peers.empty()) clauses.push_back("confirmed by " + listed(incident.peers));
    if (incident.death != nullptr) {
      // After a refused connection there is no waiting time worth reporting.
      if (incident.death->at - began > std::chrono::milliseconds{500})
        clauses.push_back("no response for " + time_between(began, incident.death->at));
    } else if (incident.recovery != nullptr && incident.leave == nullptr) {
      clauses.push_back("refuted after " + time_between(began, incident.recovery->at));
    }
  }
  if (incident.death != nullptr) clauses.push_back(death_text(*incident.death));
  if (incident.leave != nullptr) clauses.push_back("it " + step_text(*incident.leave));
  return join(clauses);
}

std::string state_sentence(const MemberRecord& member, const Incident& incident) {
  const std::string since = time_of_day(member.since) +
                            local_time(" %Z", std::chrono::system_clock::to_time_t(member.since));
  if (member.from_snapshot && member.state == MemberState::dead) {
    return std::format("{} failed before {}: it has not responded since this agent restarted.",
                       member.name, since);
  }
  std::string why = incident_text(incident);
  if (member.state != MemberState::alive) {
    if (why.empty() && !member.by.empty()) why = "reported by " + member.by;  // history was evicted
    const char* verb = member.state == MemberState::suspect ? "has been suspected since"
                       : member.state == MemberState::dead  ? "failed at"
                                                            : "left at";
    return std::format("{} {} {}{}{}.", member.name, verb, since, why.empty() ? "" : ": ", why);
  }
  if (why.empty()) return std::format("{} is alive (known since {}).", member.name, since);
  const Step* gone = incident.death != nullptr ? incident.death : incident.leave;
  if (gone == nullptr) return std::format("{} recovered at {}: {}.", member.name, since, why);
  return std::format("{} rejoined at {}, after {}. Previously: {}.", member.name, since,
                     time_between(gone->at, member.since), why);
}

std::string port_sentence(PortState port) {
  switch (port) {
    case PortState::open:
      return " Its port accepts connections: the process is paused, overloaded or partitioned from "
             "its peers, or another process is using the port.";
    case PortState::refused:
      return std::format(" Its port refuses connections: {}.", process_gone);
    case PortState::silent:
      return " Its port does not respond: the host is down or unreachable.";
    default:
      return {};
  }
}

}  // namespace

std::string listed(std::span<const std::string> names) {
  constexpr std::size_t shown = 3;
  if (names.size() < 2) return names.empty() ? "" : names.front();
  const bool all = names.size() <= shown;
  return std::format("{} and {}", join(names.first(all ? names.size() - 1 : shown), ", "),
                     all ? names.back() : std::format("{} more", names.size() - shown));
}

std::string step_text(const Step& step) {
  switch (step.kind) {
    case StepKind::join:
      return "joined";
    case StepKind::leave:
      return step.cause == Cause::removal ? "was removed" : "announced a graceful leave";
    case StepKind::dead:
      return death_text(step);
    case StepKind::suspect:
      return "suspected by " + step.by + (step.cause == Cause::own_probe ? " (this agent)" : "");
    case StepKind::alive:
      return "refuted the suspicion and is alive again";
    case StepKind::update:
      return "changed its tags or address";
    case StepKind::refuted:
      return step.by.empty() ? "refuted a stale update" : "refuted a suspicion from " + step.by;
    case StepKind::conflict:
      return "name conflict with the node at " + step.by;
    case StepKind::probe_failed:
      return "did not answer a probe from this agent";
    case StepKind::confirmed:
      return "suspicion confirmed by " + step.by;
  }
  return {};
}

std::string explanation(const MemberRecord& member, std::span<const Step> history,
                        const MemberStats& probes, PortState port) {
  const Incident incident = last_incident(history);
  std::string text = state_sentence(member, incident);
  const bool refused_then =
      incident.death != nullptr && incident.death->evidence >= Evidence::refused;
  if (port != PortState::refused || !refused_then) text += port_sentence(port);
  const auto refuted =
      std::ranges::find(history.rbegin(), history.rend(), StepKind::refuted, &Step::kind);
  if (refuted != history.rend() && !refuted->by.empty()) {
    text += std::format(" It refuted a suspicion from {} at {}.", refuted->by,
                        time_of_day(refuted->at));
  }
  if (member.leaving) text += " It is leaving.";
  if (const auto times = std::ranges::count(history, StepKind::suspect, &Step::kind); times > 1) {
    text +=
        std::format(" It was suspected {} times since {}.", times, time_of_day(history.front().at));
  }
  if (member.is_live() && probes.lost > 0) {
    text += std::format(" {} of this agent's last {} probes got no direct response.", probes.lost,
                        probes.probes);
  }
  for (const Step* step : {incident.suspicion, incident.death}) {
    if (step == nullptr || (step->health_score <= 2 && step->late_turns == 0)) continue;
    return text + std::format(
                      " This agent was degraded (health score {}, event-loop stalls {}); "
                      "compare with another agent.",
                      step->health_score, step->late_turns);
  }
  return text;
}

}  // namespace gossipod::app::agent
