#include "app/agent/services/drain_keeper.h"

#include <algorithm>
#include <ctime>
#include <format>
#include <utility>

#include "app/agent/services/service_tags.h"
#include "app/agent/services/service_text.h"
#include "app/text/text.h"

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
      if (!service.id.empty()) known += std::format(" ({} {})", label, service.id);
    }
  }
  const std::string remedy = untied.empty() ? "To drain the host and its role, omit the service"
                                            : std::format(
                                                  "These members at its address match, but are not "
                                                  "tied to it with 'gossipod run --agent': {}",
                                                  join(untied));
  return {Errc::unknown_member, "",
          escaped(std::format("this agent has no service '{}'; {}. {}",
                              target.substr(0, shown_bytes_max),
                              known.empty() ? "it defines none" : known, remedy))};
}

// Adds what follows from the operator's drains.
void complete_drains(Maintenance& maintenance, Definitions own, Definitions tied) {
  maintenance.follow(own);
  maintenance.remember(tied);
  maintenance.remember(own);
  for (Drain& drain : maintenance.drains) {
    if (drain.is_general()) drain.tied = true;  // it also covers members that start later
  }
}

}  // namespace

DrainKeeper::DrainKeeper(asio::io_context& io, Log& log, const Serf& node, DrainInbox& inbox,
                         const Settings& settings, const TagKeeper& tags, MaintenanceFile file,
                         Maintenance maintenance)
    : log_{log},
      node_{node},
      tags_{tags},
      file_{std::move(file)},
      maintenance_{std::move(maintenance)},
      neighbours_{io, node, settings, maintenance_},
      server_{io, node.node(), inbox, settings, maintenance_} {}

void DrainKeeper::refresh(Definitions own, Definitions tied) {
  const Maintenance before = maintenance_;
  complete_drains(maintenance_, own, tied);
  if (std::ranges::is_permutation(maintenance_.drains, before.drains) &&
      std::ranges::is_permutation(maintenance_.instances, before.instances))
    return;
  static_cast<void>(file_.write(maintenance_));  // if it fails, the next start derives them again
}

void DrainKeeper::on_members(std::span<const serf::Member> changed, Definitions own) {
  auto tied = neighbours_.tied(changed);
  if (tied.empty()) return;
  has_seen_tied_ = true;
  if (maintenance_.drains.empty()) return;
  // Live members count as just seen, so that short-lived ones do not displace them.
  for (serf::Member& member : neighbours_.tied(node_.members())) {
    if (member.status != serf::Status::alive) continue;
    std::erase_if(tied, [&](const serf::Member& each) { return each.name == member.name; });
    tied.push_back(std::move(member));
  }
  refresh(own, neighbours_.services(tied));
}

void DrainKeeper::on_configured(Definitions own) {
  refresh(own, {});
  for (const ServiceDefinition& service : own) {
    if (const Drain* drain = maintenance_.of(service)) {
      log_.warn(std::format("agent: Service '{}' is in maintenance: '{}'", service_title(service),
                            for_log(drain->reason)));
    }
  }
  if (const Drain* drain = maintenance_.of_host())
    log_.warn(std::format("agent: The host is in maintenance: '{}'", for_log(drain->reason)));
  for (const Drain& drain : maintenance_.drains) {
    const bool has_member = std::ranges::any_of(maintenance_.instances, [&](const Drain& each) {
      return each.tied && each.service == drain.service;
    });
    if (drain.matches_any(own) || !drain.member.empty() || (drain.tied && has_member)) continue;
    log_.warn(std::format("agent: The drain of '{}' matches no service in the configuration",
                          service_title({.name = drain.service, .port = drain.port.value_or(0)})));
  }
}

Result<void> DrainKeeper::change(const rpc::MaintenanceChange& change, Definitions own) {
  constexpr std::size_t reason_bytes_max = 1024;
  if (change.enable && change.reason.size() > reason_bytes_max) {
    return Error{Errc::too_large, "",
                 std::format("the reason is longer than {} bytes", reason_bytes_max)};
  }
  const auto members = neighbours_.tied(node_.members());
  const auto tied = neighbours_.services(members);
  auto next = after(change, own, tied);
  if (!next) return next.error();
  complete_drains(*next, own, tied);
  auto stored = check_services_fit(own, *next, tags_.tags(), tags_.protocol());
  if (stored && *next != maintenance_) stored = file_.write(*next);
  if (!stored) return stored;
  maintenance_ = *std::move(next);
  for (const serf::Member& member : members) server_.notify(member.name);
  log_.info(
      std::format("agent: Maintenance {} for {}{}", change.enable ? "enabled" : "disabled",
                  change.service.empty() ? "the host" : "service '" + for_log(change.service) + "'",
                  change.reason.empty() ? "" : ": '" + for_log(change.reason) + "'"));
  return {};
}

Result<Maintenance> DrainKeeper::after(const rpc::MaintenanceChange& change, Definitions own,
                                       Definitions tied) const {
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

void DrainKeeper::describe(Json& into, Definitions own) const {
  const bool unused = maintenance_.drains.empty() && !has_seen_tied_;
  const auto members = unused ? std::vector<serf::Member>{} : node_.members();
  const auto tied = neighbours_.services(neighbours_.tied(members));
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
