#include "model.h"

#include <algorithm>

#include "bounds.h"

namespace gossipod::sim::contract {
namespace {

bool affects(const Fault& fault, Text from, Text to) {
  return (!fault.from || std::ranges::count(*fault.from, from) > 0) &&
         (!fault.to || std::ranges::count(*fault.to, to) > 0);
}

Spans mutual(const Process& a, const Process& b) {
  return a.listing(b.name).alive & b.listing(a.name).alive;
}

}  // namespace

Seconds Message::delivered_at(const Process& process) const {
  const auto found = std::ranges::find(deliveries, &process, &Delivery::by);
  return found == deliveries.end() ? forever : found->record->t;
}

Model::Model(const Header& header, const Records& records) : header_{header} {
  std::unordered_map<Text, Process*> by_id;
  for (const Record* record : records) {
    if (record->type == Type::start) by_id[record->p] = &processes_.emplace_back(*record);
  }
  for (const Record* record : records) {
    if (const auto found = by_id.find(record->p); found != by_id.end()) found->second->add(*record);
  }
  for (Process& process : processes_) {
    process.finish(header.lag);
    by_name_[process.name].push_back(&process);
    for (const Record* call : process.sends) {
      Message& message = messages_[call->id];
      message.sender = &process;
      message.call = call;
    }
    for (const Record* delivery : process.deliveries) {
      messages_[delivery->id].deliveries.push_back({&process, delivery});
    }
  }
  for (auto& [name, all] : by_name_) {
    std::ranges::stable_sort(all, {}, [](const Process* process) { return process->start->t; });
  }
  for (Process& process : processes_) process.is_restart = named(process.name).front() != &process;
  index_faults(records);
}

void Model::index_faults(const Records& records) {
  std::map<std::uint64_t, const Record*> heals;
  for (const Record* record : records) {
    if (record->type == Type::heal) heals[record->id] = record;
  }
  for (const Record* record : records) {
    if (record->type != Type::fault) continue;
    const Record* heal = heals[record->id];
    faults_.push_back({&record->details->fault,
                       {record->t, heal != nullptr ? heal->t2 : forever},
                       {record->t2, heal != nullptr ? heal->t : forever}});
  }
}

std::span<const Process* const> Model::named(Text name) const {
  const auto found = by_name_.find(name);
  if (found == by_name_.end()) return {};
  return found->second;
}

const Path& Model::path(const Process& from, const Process& to) const {
  const Text a = from.settings.addr;
  const Text b = to.settings.addr;
  const auto [entry, is_new] = paths_.try_emplace({a, b});
  if (!is_new) return entry->second;
  std::vector<Span> no_udp, no_tcp, lossy, slow, narrow, udp_severed, tcp_severed;
  for (const auto& [fault, possible, certain] : faults_) {
    const bool forward = affects(*fault, a, b);
    if (!forward && !affects(*fault, b, a)) continue;
    const bool udp = fault->udp || fault->loss >= 1;
    const bool tcp = fault->tcp || fault->loss >= 1;
    if (udp || (fault->mtu > 0 && fault->mtu < bounds::smallest_mtu)) no_udp.push_back(possible);
    if (tcp) no_tcp.push_back(possible);
    if (fault->loss > 0) lossy.push_back(possible);
    if (fault->latency > bounds::good_latency) slow.push_back(possible);
    if (fault->mtu > 0) narrow.push_back(possible);
    if (forward && udp) udp_severed.push_back(certain);
    if (forward && tcp) tcp_severed.push_back(certain);
  }
  return entry->second = {~Spans{no_udp}, ~Spans{no_tcp}, Spans{lossy},
                          Spans{slow},    Spans{narrow},  Spans{udp_severed} & Spans{tcp_severed}};
}

Spans Model::configured_path(const Process& a, const Process& b) const {
  const Path& between = path(a, b);
  if (a.settings.datagrams != b.settings.datagrams) return between.udp & between.tcp;
  return a.settings.datagrams ? between.udp : between.tcp;
}

const Connection& Model::connection(const Process& a, const Process& b) const {
  const auto [entry, is_new] = connections_.try_emplace(std::minmax(&a, &b, std::less<>{}));
  if (is_new) entry->second = connect(a, b);
  return entry->second;
}

Connection Model::connect(const Process& a, const Process& b) const {
  const Spans both = a.active & b.active;
  if (&a == &b) return {both, both, both, both, both};
  const Path& between = path(a, b);
  const Spans configured = configured_path(a, b);
  const bool falls_back = a.settings.fallback && b.settings.fallback;
  Connection result{.direct = both & (falls_back ? configured | between.tcp : configured)};
  result.any = result.direct;
  Spans lossy = between.lossy;
  Spans slow = between.slow;
  const Spans blocked = both - result.direct;
  for (const Process& relay : processes_) {
    if (blocked.empty()) break;
    if (!relay.settings.multicast || !overlap(relay, a)) continue;
    const Path& first = path(a, relay);
    const Path& second = path(relay, b);
    const Spans relayed = blocked & relay.active & configured_path(a, relay) &
                          configured_path(relay, b) & mutual(a, relay) & mutual(relay, b);
    if (relayed.empty()) continue;
    result.any = result.any | relayed;
    lossy = lossy | (relayed & (first.lossy | second.lossy));
    slow = slow | (relayed & (first.slow | second.slow));
  }
  result.lossless = result.any - lossy;
  result.good = result.lossless - slow;
  result.mutual = mutual(a, b);
  return result;
}

Spans Model::during(bool (*matches)(const Fault&)) const {
  std::vector<Span> spans;
  for (const Injected& one : faults_) {
    if (matches(*one.fault)) spans.push_back(one.possible);
  }
  return Spans{std::move(spans)};
}

Seconds Model::highest_latency(Seconds from, Seconds to) const {
  Seconds latency = bounds::usual_latency;
  for (const Injected& one : faults_) {
    if (one.possible.begin > to || one.possible.end < from) continue;
    latency = std::max(latency, one.fault->latency);
  }
  return latency;
}

}  // namespace gossipod::sim::contract
