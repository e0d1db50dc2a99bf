#include "app/agent/services/neighbours.h"

#include <algorithm>
#include <iterator>
#include <memory>

#include "app/net/on_io.h"
#include "app/services/run_protocol.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

bool is_tied_to(const std::string& agent, const serf::Member& member) {
  return tag_value(member.tags, agent_tag) == agent && member.name != agent;
}

}  // namespace

std::vector<ServiceDefinition> Neighbours::services(std::span<const serf::Member> members) const {
  std::vector<ServiceDefinition> all;
  for (const serf::Member& member : members) {
    for (const Service& service : drainable_services(member.tags, role_).services)
      all.push_back(member_service(member.name, service));
    if (const auto role = unlisted_role(member.name, member.tags, role_)) all.push_back(*role);
  }
  return all;
}

std::vector<serf::Member> Neighbours::tied(std::span<const serf::Member> members) const {
  std::vector<serf::Member> all;
  std::ranges::copy_if(members, std::back_inserter(all),
                       [this](const serf::Member& each) { return is_tied_to(name_, each); });
  std::ranges::stable_sort(all, {},
                           [](const auto& each) { return each.status == serf::Status::alive; });
  return all;
}

std::vector<Neighbours::Neighbour> Neighbours::present(
    std::span<const serf::Member> members) const {
  std::vector<Neighbour> all;
  const Endpoint own = node_.node().local_endpoint();
  const bool host_drained = maintenance_.of_host() != nullptr;
  for (const serf::Member& member : members) {
    const bool is_tied = is_tied_to(name_, member);
    if (member.name == name_ || (!is_tied && member.endpoint.ip != own.ip)) continue;
    Neighbour one{member, is_tied, member.status == serf::Status::failed};
    const MemberServices provided = drainable_services(member.tags, role_);
    // A member withdraws its services before it announces a failure.
    const bool may_serve =
        is_tied && one.failed &&
        std::ranges::count(provided.services, ServiceHealth::passing, &Service::health) > 0;
    if (member.status != serf::Status::alive && !may_serve) continue;
    const auto compare = [&](bool wanted, ServiceHealth health) {
      one.concerned = one.concerned || wanted;
      if (wanted != (health == ServiceHealth::maintenance))
        (wanted ? one.drained : one.restored) = false;
    };
    const auto is_covered = [&](const ServiceDefinition& service) {
      return host_drained ||
             (is_tied ? maintenance_.reaches(service) : maintenance_.of(service) != nullptr);
    };
    const auto role = unlisted_role(member.name, member.tags, role_);
    if (host_drained || role) compare(!role || is_covered(*role), provided.host);
    for (const Service& service : provided.services)
      compare(is_covered(member_service(member.name, service)), service.health);
    all.push_back(one);
  }
  return all;
}

std::vector<std::string> Neighbours::untied_matches(std::string_view target) const {
  std::vector<std::string> names;
  const auto members = node_.members();
  for (const Neighbour& one : present(members)) {
    if (one.tied) continue;
    const auto offered = services({&one.member, 1});
    const auto drain = parse_drain_target(target, offered);
    if (drain && drain->matches_any(offered)) names.push_back(one.member.name);
  }
  return names;
}

void Neighbours::retry(const std::function<void()>& step) const {
  const auto timer = std::make_shared<asio::steady_timer>(io_);
  call_after(*timer, std::chrono::milliseconds{50}, [timer, step] { step(); });
}

bool Neighbours::is_rejoining() const {
  constexpr std::chrono::seconds rejoin_time{4};
  return std::chrono::steady_clock::now() < started_ + rejoin_time;
}

void Neighbours::await_tied(const SerfAsync::Done<void>& done) const {
  if (is_rejoining()) return retry([this, done] { await_tied(done); });
  await_known(std::chrono::steady_clock::now() + std::chrono::seconds{3}, done);
}

void Neighbours::await_known(std::chrono::steady_clock::time_point deadline,
                             const SerfAsync::Done<void>& done) const {
  std::string late;
  bool restored = true;
  const auto members = node_.members();
  for (const Neighbour& one : present(members)) {
    if (!one.tied || one.failed) continue;
    if (!one.drained) late += (late.empty() ? "" : ", ") + escaped(one.member.name);
    if (!one.restored) restored = false;
  }
  if ((!late.empty() || !restored) && std::chrono::steady_clock::now() < deadline)
    return retry([this, deadline, done] { await_known(deadline, done); });
  if (late.empty()) return done({});  // a member that is stopping stays in maintenance
  done(Error{Errc::timed_out, "",
             "the change is stored, but these tied members are not drained yet: " + late});
}

Json Neighbours::json(std::span<const serf::Member> members) const {
  Json all = Json::array();
  for (const Neighbour& one : present(members)) {
    const bool restored = one.restored || !one.tied;
    if (one.concerned || !restored)
      all.push_back({{"node", one.member.name},
                     {"tied", one.tied},
                     {"drained", one.drained},
                     {"restored", restored}});
  }
  return all;
}

}  // namespace gossipod::app::agent
