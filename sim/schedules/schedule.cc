#include "schedule.h"

#include <algorithm>
#include <bit>
#include <cstdio>

namespace gossipod::sim::schedules {
namespace {

std::string members_text(Members set) {
  std::string text;
  for (const std::size_t member : list_of(set)) {
    text += (text.empty() ? "m" : " m") + std::to_string(member);
  }
  return "{" + text + "}";
}

std::string fault_text(const Fault& fault) {
  std::string text = std::string{name_of(fault.family)} + " from " + seconds_text(fault.begin);
  if (fault.end != forever) text += " to " + seconds_text(fault.end);
  if (fault.subjects != 0) text += ", " + members_text(fault.subjects);
  if (fault.peers != 0) text += (fault.both_ways ? " <-> " : " -> ") + members_text(fault.peers);
  if (fault.drops_udp) text += ", UDP dropped";
  if (fault.tcp != Tcp::pass) text += fault.tcp == Tcp::drop ? ", TCP dropped" : ", TCP reset";
  if (fault.span > Duration::zero()) text += ", span " + seconds_text(fault.span);
  if (fault.period > Duration::zero()) text += ", period " + seconds_text(fault.period);
  if (fault.stagger > Duration::zero()) text += ", stagger " + seconds_text(fault.stagger);
  if (fault.loss_per_thousand > 0) text += ", " + std::to_string(fault.loss_per_thousand) + "/1000";
  if (fault.proxied != 0) text += ", proxies at " + members_text(fault.proxied);
  if (fault.proxy == VirtualProxy::accept_and_close) text += ", accepts and closes";
  if (fault.proxy == VirtualProxy::accept_and_ignore) text += ", accepts and stays silent";
  if (fault.has_nat) text += ", NAT";
  if (fault.host_stays_up) text += ", process only";
  return text;
}

}  // namespace

std::vector<std::size_t> list_of(Members set) {
  std::vector<std::size_t> list;
  for (; set != 0; set &= set - 1) list.push_back(static_cast<std::size_t>(std::countr_zero(set)));
  return list;
}

const Fault* Schedule::find(Family family) const {
  const auto found = std::ranges::find(faults, family, &Fault::family);
  return found == faults.end() ? nullptr : &*found;
}

std::string_view name_of(NetworkType profile) {
  if (profile == NetworkType::local) return "local";
  return profile == NetworkType::lan ? "lan" : "wan";
}

std::string seconds_text(Duration span) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.2f s", std::chrono::duration<double>{span}.count());
  return text.data();
}

std::string describe(const Schedule& schedule) {
  std::string text = "seed " + std::to_string(schedule.seed) + ": " +
                     std::to_string(schedule.members) + " members, " +
                     std::string{name_of(schedule.profile)};
  if (schedule.uses_tcp()) text += ", packets over TCP";
  if (schedule.encrypted) text += ", encrypted";
  if (schedule.memberlist_members != 0) {
    text += ", memberlist's rules on " + members_text(schedule.memberlist_members);
  }
  for (const Fault& fault : schedule.faults) text += "\n  " + fault_text(fault);
  text += schedule.crash.loses_host ? "\n  hosts lost at " : "\n  killed at ";
  return text + seconds_text(schedule.crash.at) + ": " + members_text(schedule.crash.victims) +
         "\n";
}

}  // namespace gossipod::sim::schedules
