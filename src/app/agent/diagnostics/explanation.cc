#include "app/agent/diagnostics/explanation.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

using StepKind = Step::Kind;

constexpr const char* process_gone = "the process is gone, its host lives";

std::string time_of_day(WallTime time) {
  const std::time_t seconds = std::chrono::system_clock::to_time_t(time);
  return local_time(local_time("%F", seconds) == local_time("%F") ? "%T" : "%F %T", seconds);
}

std::string time_between(WallTime from, WallTime to) {
  const double seconds = std::max(std::chrono::duration<double>{to - from}.count(), 0.0);
  if (seconds < 1) return fmt::format("{:.0f} ms", seconds * 1000);
  return seconds < 120 ? fmt::format("{:.1f} s", seconds) : fmt::format("{:.0f} min", seconds / 60);
}

std::string death_text(const Step& step) {
  std::string declared = "declared failed by " + step.by;
  if (step.evidence == Evidence::none) return declared;
  if (step.evidence == Evidence::silence)
    return declared + "; it neither answered nor contradicted";
  return fmt::format("{}; {}refused connections at its port: {}", declared,
                     step.evidence == Evidence::bond_ended ? "a kept connection ended, then " : "",
                     process_gone);
}

// The last trouble of a member, from its first sign to the member's return.
struct Incident {
  const Step* failed_probe = nullptr;  // of ours, before the accusation
  const Step* accusation = nullptr;
  std::vector<std::string> agreed;
  const Step* death = nullptr;
  const Step* leave = nullptr;
  const Step* back = nullptr;
};

Incident last_incident(std::span<const Step> history) {
  Incident incident;
  const Step* failed_probe = nullptr;
  for (const Step& step : history) {
    const bool gone = step.kind == StepKind::dead || step.kind == StepKind::leave;
    if (step.kind == StepKind::suspect || (gone && incident.back != nullptr)) incident = {};
    if (step.kind == StepKind::suspect) {
      incident.accusation = &step;
      if (step.cause == Cause::own_probe) incident.failed_probe = failed_probe;
    } else if (step.kind == StepKind::probe_failed) {
      failed_probe = &step;
    } else if (step.kind == StepKind::confirmed) {
      if (std::ranges::count(incident.agreed, step.by) == 0) incident.agreed.push_back(step.by);
    } else if (gone) {
      (step.kind == StepKind::dead ? incident.death : incident.leave) = &step;
    } else if (step.kind == StepKind::join || step.kind == StepKind::alive) {
      incident.back = &step;
      failed_probe = nullptr;
    }
  }
  return incident;
}

std::string incident_text(const Incident& incident) {
  std::vector<std::string> clauses;
  if (const Step* accusation = incident.accusation) {
    const bool probed = incident.failed_probe != nullptr &&
                        accusation->at - incident.failed_probe->at < std::chrono::seconds{30};
    const WallTime began = probed ? incident.failed_probe->at : accusation->at;
    clauses.push_back(fmt::format("accused by {} {}at {}", accusation->by,
                                  probed ? "after a failed probe " : "", time_of_day(began)));
    if (!incident.agreed.empty()) clauses.push_back(listed(incident.agreed) + " agreed");
    if (incident.death != nullptr) {
      // A refused connection is not waited for.
      if (incident.death->at - began > std::chrono::milliseconds{500})
        clauses.push_back("no answer for " + time_between(began, incident.death->at));
    } else if (incident.back != nullptr && incident.leave == nullptr) {
      clauses.push_back("it contradicted after " + time_between(began, incident.back->at));
    }
  }
  if (incident.death != nullptr) clauses.push_back(death_text(*incident.death));
  if (incident.leave != nullptr) clauses.push_back("it " + step_text(*incident.leave));
  return fmt::format("{}", fmt::join(clauses, ", "));
}

std::string state_sentence(const MemberRecord& member, const Incident& incident) {
  const std::string since = time_of_day(member.since) +
                            local_time(" %Z", std::chrono::system_clock::to_time_t(member.since));
  std::string why = incident_text(incident);
  if (member.state != MemberState::alive) {
    if (why.empty() && !member.by.empty()) why = member.by + " said so";  // its steps are forgotten
    const char* verb = member.state == MemberState::suspect ? "is suspected since"
                       : member.state == MemberState::dead  ? "failed at"
                                                            : "left at";
    return fmt::format("{} {} {}{}{}.", member.name, verb, since, why.empty() ? "" : ": ", why);
  }
  if (why.empty()) return fmt::format("{} is alive, and known here since {}.", member.name, since);
  const Step* gone = incident.death != nullptr ? incident.death : incident.leave;
  if (gone == nullptr)
    return fmt::format("{} is well again since {}: {}.", member.name, since, why);
  return fmt::format("{} is back since {}, after {}. Before that: {}.", member.name, since,
                     time_between(gone->at, member.since), why);
}

std::string port_sentence(PortState port) {
  switch (port) {
    case PortState::open:
      return " Its port accepts connections now: the process is stopped, starved or cut off from "
             "others, or another one has the port.";
    case PortState::refused:
      return fmt::format(" A connection to its port was refused just now: {}.", process_gone);
    case PortState::silent:
      return " Its port does not answer now: its host is down, or the way there.";
    default:
      return {};
  }
}

}  // namespace

std::string listed(std::span<const std::string> names) {
  constexpr std::size_t shown = 3;
  if (names.size() < 2) return names.empty() ? "" : names.front();
  const bool all = names.size() <= shown;
  return fmt::format("{} and {}", fmt::join(names.first(all ? names.size() - 1 : shown), ", "),
                     all ? names.back() : fmt::format("{} more", names.size() - shown));
}

std::string step_text(const Step& step) {
  switch (step.kind) {
    case StepKind::join:
      return "joined";
    case StepKind::leave:
      return step.cause == Cause::removal ? "was removed" : "said goodbye";
    case StepKind::dead:
      return death_text(step);
    case StepKind::suspect:
      return "accused by " + step.by + (step.cause == Cause::own_probe ? " (this agent)" : "");
    case StepKind::alive:
      return "contradicted, and is well again";
    case StepKind::update:
      return "changed its tags or address";
    case StepKind::refuted:
      return step.by.empty() ? "contradicted an old claim" : "contradicted " + step.by;
    case StepKind::conflict:
      return "its name is also claimed at " + step.by;
    case StepKind::probe_failed:
      return "did not answer a probe of this agent";
    case StepKind::confirmed:
      return step.by + " agreed";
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
    text += fmt::format(" It was accused by {}, and contradicted at {}.", refuted->by,
                        time_of_day(refuted->at));
  }
  if (member.leaving) text += " It is leaving.";
  if (const auto times = std::ranges::count(history, StepKind::suspect, &Step::kind); times > 1) {
    text +=
        fmt::format(" It was suspected {} times since {}.", times, time_of_day(history.front().at));
  }
  if (member.lives() && probes.lost > 0) {
    text += fmt::format(" {} of this agent's last {} probes got no direct answer.", probes.lost,
                        probes.probes);
  }
  for (const Step* step : {incident.accusation, incident.death}) {
    if (step == nullptr || (step->health_score <= 2 && step->late_turns == 0)) continue;
    return text + fmt::format(
                      " This agent was unwell itself then (health score {}, late turns {}): "
                      "ask another one too.",
                      step->health_score, step->late_turns);
  }
  return text;
}

}  // namespace gossipod::app::agent
