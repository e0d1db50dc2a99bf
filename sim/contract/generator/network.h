// Network: injects faults into a VirtualLoop, and records them. Hosts are numbered.
#pragma once

#include <gossipod/virtual.h>

#include <map>
#include <string>

#include "contract/checker/history.h"
#include "schedules/schedule.h"

namespace gossipod::sim::contract {

using Hosts = schedules::Members;
using schedules::first_members;
using schedules::has;
using schedules::list_of;
using schedules::only;
using schedules::Tcp;

[[nodiscard]] inline Seconds seconds_of(Duration span) {
  return std::chrono::duration<Seconds>{span}.count();
}

struct NetworkFault {
  Hosts from = 0;  // loss, latency and duplication apply to all hosts
  Hosts to = 0;
  bool both_ways = true;
  bool drops_udp = false;
  Tcp tcp = Tcp::pass;
  std::size_t mtu = 0;
  std::uint32_t loss_per_thousand = 0;
  std::uint32_t duplicate_per_thousand = 0;
  Duration latency{};  // one way, at most
};

class Network {
 public:
  explicit Network(History& history) : history_{history}, loop_{{.seed = history.header.seed}} {}

  [[nodiscard]] static std::string address_of(std::size_t host);
  [[nodiscard]] static Endpoint endpoint_of(std::size_t host);

  [[nodiscard]] VirtualLoop& loop() { return loop_; }
  [[nodiscard]] Duration now() const { return loop_.now() - origin_; }
  [[nodiscard]] Seconds time_of(TimePoint time) const { return seconds_of(time - origin_); }

  // Returns the id for heal().
  std::uint64_t inject(const NetworkFault& fault);
  void heal(std::uint64_t id);
  [[nodiscard]] bool fits(std::size_t from, const TxDatagram& datagram) const;

  // Until return_address(), what is sent to the owner reaches the borrower. The borrower's
  // datagrams always seem to come from the owner.
  void lend_address(std::size_t owner, std::size_t borrower);
  void return_address() { loan_.is_active = false; }
  [[nodiscard]] Endpoint destination_of(const Endpoint& to) const;
  [[nodiscard]] Endpoint apparent_source(const Endpoint& from) const;

  // From now on, the connections that the host accepts come from a loopback address.
  void add_proxy(std::size_t host, VirtualProxy proxy);
  [[nodiscard]] Endpoint stream_source(std::size_t host, const Endpoint& from) const;

 private:
  void record(Type type, std::uint64_t id, const NetworkFault& fault);
  void apply_all();

  struct Loan {
    Endpoint owner{};
    Endpoint borrower{};
    bool is_active = false;
  };

  History& history_;
  VirtualLoop loop_;
  TimePoint origin_ = loop_.now();
  std::map<std::uint64_t, NetworkFault> active_;
  std::uint64_t next_id_ = 1;  // the following one is for the way back
  Loan loan_;
  Hosts proxied_ = 0;
};

}  // namespace gossipod::sim::contract
