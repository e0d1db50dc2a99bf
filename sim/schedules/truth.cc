#include "truth.h"

#include <algorithm>
#include <set>

namespace gossipod::sim::schedules {

Truth::Truth(const Schedule& schedule) : schedule_{schedule}, bounds_{schedule} {
  std::set<Duration> changes{Duration::zero(), schedule.crash.at};
  for (const Fault& fault : schedule.faults) {
    changes.insert(fault.begin);
    if (fault.end != forever) changes.insert(fault.end);
    if (fault.family == Family::reboot || fault.family == Family::removal) {
      changes.insert(fault.begin + fault.span);
    }
  }
  for (const Duration begin : changes) {
    if (!epochs_.empty()) epochs_.back().end = begin;
    epochs_.push_back(epoch_from(begin));
  }
}

Epoch Truth::epoch_from(Duration begin) const {
  const std::size_t size = schedule_.size();
  const std::vector<Members> none(size);
  Epoch epoch{begin, forever, first_members(schedule_.members), none, none, none};
  if (begin >= schedule_.crash.at) epoch.running &= ~schedule_.crash.victims;
  std::vector<Members> no_udp = none;
  std::vector<Members> no_tcp = none;
  for (const Fault& fault : schedule_.faults) {
    if (!fault.is_active(begin)) continue;
    if (fault.family == Family::reboot) epoch.running &= ~fault.subjects;
    if (fault.family == Family::address_reuse) epoch.running |= only(schedule_.members);
    for (std::size_t member = 0; member < size; ++member) {
      const Members outbound = has(fault.subjects, member) ? fault.peers : 0;
      const Members inbound = has(fault.peers, member) ? fault.subjects : 0;
      if (fault.drops_udp) no_udp[member] |= outbound | inbound;
      if (fault.tcp == Tcp::drop) no_tcp[member] |= outbound | inbound;
      if (fault.tcp == Tcp::reset) {
        epoch.refused[member] |= outbound | (fault.both_ways ? inbound : 0);
      }
    }
  }
  for (const std::size_t member : list_of(epoch.running)) {
    const Members others = epoch.running & ~only(member);
    epoch.udp[member] = others & ~no_udp[member];
    epoch.tcp[member] = others & ~no_tcp[member] & ~epoch.refused[member];
  }
  add_packet_connections(epoch);
  return epoch;
}

// A connection carries packets in both directions, unless a proxy hides who has opened it.
void Truth::add_packet_connections(Epoch& epoch) const {
  Members proxied = 0;
  for (const Fault& fault : schedule_.faults) proxied |= fault.proxied;
  if (const Fault* reuse = schedule_.find(Family::address_reuse)) {
    if ((reuse->subjects & proxied) != 0) proxied |= only(schedule_.members);
  }
  const Members capable = schedule_.uses_tcp() ? epoch.running : schedule_.checked();
  if (schedule_.uses_tcp()) epoch.udp.assign(epoch.udp.size(), 0);
  for (const std::size_t from : list_of(capable)) {
    for (const std::size_t to : list_of(epoch.tcp[from] & capable)) {
      if (has(proxied, to) && !has(epoch.tcp[to], from)) continue;
      epoch.dialed |= only(to);
      if (!schedule_.uses_tcp()) continue;
      epoch.udp[from] |= only(to);
      epoch.udp[to] |= only(from);
    }
  }
}

const Epoch& Truth::at(Duration time) const {
  return *std::ranges::upper_bound(epochs_, time, {}, &Epoch::end);
}

Duration Truth::started(std::size_t member, Duration time) const {
  Duration start{};
  for (const Epoch& epoch : epochs_) {
    if (epoch.end <= time && !has(epoch.running, member)) start = epoch.end;
  }
  return start;
}

bool Truth::ran_throughout(std::size_t member, Duration from, Duration to) const {
  return throughout(from, to, [&](const Epoch& epoch) { return has(epoch.running, member); });
}

bool Truth::was_unresponsive(std::size_t subject, std::size_t observer, Duration time) const {
  // A suspicion that began while the subject was unresponsive can last this long.
  const Duration earliest = time - bounds_.suspicion_max - bounds_.isolation;
  const Fault* stalls = schedule_.find(Family::stalls);
  // Stalls repeat more often than that.
  if (stalls != nullptr && has(stalls->subjects, subject) && stalls->span >= bounds_.tolerated &&
      stalls->first_stall(subject) + bounds_.tolerated <= time) {
    return true;
  }
  const Fault* pause = schedule_.find(Family::pause);
  if (pause != nullptr && has(pause->subjects, subject) && pause->span >= bounds_.tolerated &&
      pause->begin + bounds_.tolerated <= time && pause->begin + pause->span >= earliest) {
    return true;
  }
  Duration since{};
  for (const Epoch& epoch : epochs_) {
    if (epoch.begin > time) break;
    const bool recent = epoch.end >= earliest;
    if (recent && !has(epoch.running, subject)) return true;
    if (!has(epoch.running, observer) || epoch.reaches(observer, subject)) {
      since = epoch.end;
      continue;
    }
    if (recent && std::min(epoch.end, time) - since >= bounds_.tolerated) return true;
  }
  return false;
}

}  // namespace gossipod::sim::schedules
