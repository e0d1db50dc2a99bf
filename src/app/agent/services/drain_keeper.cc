#include "app/agent/services/drain_keeper.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ctime>
#include <utility>

#include "app/agent/services/service_tags.h"
#include "app/agent/services/service_text.h"

namespace gossipod::app::agent {
namespace {

Json named_drain_json(const Drain& drain) {
  return {{"name", drain.service},
          {"port", drain.port.value_or(0) == 0 ? Json{} : Json(*drain.port)},
          {"maintenance", drain_json(&drain)}};
}

Error unknown_service(std::string_view target, Definitions own, Definitions tied,
                      const std::vector<std::string>& untied) {
  constexpr std::size_t shown_bytes_max = 80;
  std::string known;
  for (const auto& [services, label] : {std::pair{own, "id"}, {tied, "member"}}) {
    for (const ServiceDefinition& service : services) {
      known += (known.empty() ? "it has " : ", ") + service_title(service);
      if (!service.id.empty()) known += fmt::format(" ({} {})", label, service.id);
    }
  }
  const std::string remedy = untied.empty() ? "To drain the host and its role, omit the service"
                                            : fmt::format(
                                                  "These members at its address match, but are not "
                                                  "tied to it with 'gossipod run --agent': {}",
                                                  fmt::join(untied, ", "));
  return {Errc::unknown_member, "",
          escaped(fmt::format("this agent has no service '{}'; {}. {}",
                              target.substr(0, shown_bytes_max),
                              known.empty() ? "it defines none" : known, remedy))};
}

}  // namespace

DrainKeeper::DrainKeeper(asio::io_context& io, Log& log, const Serf& node, const Settings& settings,
                         const TagKeeper& tags, MaintenanceFile file, Maintenance maintenance)
    : log_{log},
      node_{node},
      tags_{tags},
      file_{std::move(file)},
      maintenance_{std::move(maintenance)},
      neighbours_{io, node, settings, maintenance_} {}

// Adds what follows from the operator's drains.
void DrainKeeper::complete(Maintenance& maintenance, Definitions own, Definitions tied) const {
  const auto live = neighbours_.live_tied_services();
  maintenance.follow(own);
  for (const Definitions services : {tied, Definitions{live}, own}) maintenance.remember(services);
  for (Drain& drain : maintenance.drains) {
    if (drain.is_general()) drain.tied = true;  // it also covers members that start later
    if (!neighbours_.is_rejoining() && !drain.matches_any(live)) drain.reserved = false;
  }
  for (Drain& drain : maintenance.drains) {
    if (!drain.tied || drain.reserved || !drain.matches_any(live)) continue;
    drain.reserved = true;
    if (!check_fit(maintenance, own)) drain.reserved = false;
  }
}

bool DrainKeeper::refresh(Definitions own, Definitions tied) {
  const Maintenance before = maintenance_;
  complete(maintenance_, own, tied);
  if (std::ranges::is_permutation(maintenance_.drains, before.drains) &&
      std::ranges::is_permutation(maintenance_.instances, before.instances))
    return false;
  static_cast<void>(file_.write(maintenance_));  // if it fails, the next start derives them again
  return true;
}

bool DrainKeeper::on_members(std::span<const serf::Member> changed, Definitions own) {
  if (changed.empty() || maintenance_.drains.empty()) return false;
  const auto tied = neighbours_.tied_services(changed);
  const bool differs = refresh(own, tied);
  if (tied.empty()) return differs;
  for (const ServiceDefinition& service : neighbours_.live_tied_services()) {
    const auto has_room = [&](const Drain& each) { return each.reserved && each.covers(service); };
    if (!maintenance_.reaches(service) || std::ranges::any_of(maintenance_.drains, has_room))
      continue;
    log_.error(
        fmt::format("agent: Member '{}' is not drained, because the tags have no room for "
                    "the drain of '{}'; remove or shorten a tag",
                    for_log(service.member), service.name));
  }
  return differs;
}

void DrainKeeper::on_configured(Definitions own) {
  refresh(own, {});
  for (const ServiceDefinition& service : own) {
    if (const Drain* drain = maintenance_.of(service)) {
      log_.warn(fmt::format("agent: Service '{}' is in maintenance: '{}'", service_title(service),
                            for_log(drain->reason)));
    }
  }
  if (const Drain* drain = maintenance_.of_host())
    log_.warn(fmt::format("agent: The host is in maintenance: '{}'", for_log(drain->reason)));
  for (const Drain& drain : maintenance_.drains) {
    if (drain.matches_any(own) || !drain.member.empty()) continue;
    log_.warn(fmt::format("agent: The drain of '{}' matches no service in the configuration",
                          service_title({.name = drain.service, .port = drain.port.value_or(0)})));
  }
}

Result<void> DrainKeeper::change(const rpc::MaintenanceChange& change, Definitions own) {
  constexpr std::size_t reason_bytes_max = 1024;
  if (change.enable && change.reason.size() > reason_bytes_max) {
    return Error{Errc::too_large, "",
                 fmt::format("the reason is longer than {} bytes", reason_bytes_max)};
  }
  auto next = after(change, own);
  if (!next) return next.error();
  // A new drain that a live member needs must fit.
  const auto live = neighbours_.live_tied_services();
  for (Drain& drain : next->drains) {
    if (std::ranges::count(maintenance_.drains, drain) == 0)
      drain.reserved = drain.tied && drain.matches_any(live);
  }
  complete(*next, own, neighbours_.tied_services(node_.members()));
  auto stored = check_fit(*next, own);
  if (stored && *next != maintenance_) stored = file_.write(*next);
  if (!stored) return stored;
  maintenance_ = *std::move(next);
  log_.info(
      fmt::format("agent: Maintenance {} for {}{}", change.enable ? "enabled" : "disabled",
                  change.service.empty() ? "the host" : "service '" + for_log(change.service) + "'",
                  change.reason.empty() ? "" : ": '" + for_log(change.reason) + "'"));
  return {};
}

Result<Maintenance> DrainKeeper::after(const rpc::MaintenanceChange& change,
                                       Definitions own) const {
  const auto tied = neighbours_.tied_services(node_.members());
  std::vector<ServiceDefinition> all{own.begin(), own.end()};
  all.insert(all.end(), tied.begin(), tied.end());
  const auto unknown = [&] {
    return unknown_service(change.service, own, tied, neighbours_.untied_matches(change.service));
  };
  Maintenance next = maintenance_;
  if (!change.enable) {
    if (!next.disable(change.service, all)) return unknown();
    return next;
  }
  auto drain = parse_drain_target(change.service, all);
  if (!drain || !drain->matches_any(all)) return unknown();
  drain->reason = change.reason;
  drain->since = std::time(nullptr);
  drain->tied = !drain->service.empty() && drain->matches_any(tied);
  next.enable(*drain);
  return next;
}

Result<void> DrainKeeper::check_fit(const Maintenance& maintenance, Definitions own) const {
  return check_services_fit(own, maintenance, tags_.tags(), tags_.protocol());
}

void DrainKeeper::describe(Json& into, Definitions own) const {
  const auto members = maintenance_.drains.empty() ? std::vector<serf::Member>{} : node_.members();
  const auto tied = neighbours_.tied_services(members);
  Json unmatched = Json::array(), of_tied = Json::array();
  for (const Drain& drain : maintenance_.drains) {
    const std::string& member = drain.member;
    if (!member.empty() || (drain.tied && drain.matches_any(tied))) {
      Json& entry = of_tied.emplace_back(named_drain_json(drain));
      entry["node"] = member.empty() ? Json{} : Json(member);
      if (!drain.id.empty()) entry["name"] = entry["port"] = nullptr;  // the whole member
    } else if (!drain.matches_any(own)) {
      unmatched.push_back(named_drain_json(drain));
    }
  }
  into["unmatched_drains"] = std::move(unmatched);
  into["tied_drains"] = std::move(of_tied);
  into["members"] = neighbours_.json(members);
}

}  // namespace gossipod::app::agent
