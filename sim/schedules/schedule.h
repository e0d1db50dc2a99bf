// Schedule: a cluster, the faults that it suffers, and a final crash. Plain data.
//
// All times count from the end of the warm-up, when every member knows every other.
#pragma once

#include <gossipod/config.h>
#include <gossipod/time.h>
#include <gossipod/virtual.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::sim::schedules {

// A set of members: bit i is member i.
using Members = std::uint64_t;
[[nodiscard]] constexpr Members only(std::size_t member) { return Members{1} << member; }
[[nodiscard]] constexpr Members first_members(std::size_t count) { return only(count) - 1; }
[[nodiscard]] constexpr bool has(Members set, std::size_t member) {
  return (set & only(member)) != 0;
}
[[nodiscard]] std::vector<std::size_t> list_of(Members set);

inline constexpr Duration forever = std::chrono::hours{10'000};

enum class Family : std::uint8_t {
  forgotten_flows,  // a middlebox forgets all connections of the subjects at `begin`
  idle_timeout,     // it forgets those that are idle for `span`
  reject,           // TCP is reset between subjects and peers
  outage,           // one member is cut off for less than the tolerated time
  proxy,            // connections to the subjects are accepted even if they are dead
  udp_blocked,
  tcp_blocked,
  one_way,
  partition,
  latency,        // round trips of 87 to 100 % of `span`
  loss,           // of `loss_per_thousand`
  stalls,         // the subjects stop for `span` in each `period`
  reboot,         // the subjects go down at `begin`, boot after `span` and restart at `end`
  address_reuse,  // at `begin` a new member starts at the address of the crashed subject
  sidecar,        // the subject's proxy is stopped (TCP reset) or frozen (TCP dropped)
  slow_members,   // round trips to the subjects take 87 to 100 % of `span` longer
  pause,          // the subject stops once, for `span`, perhaps behind a firewall
  removal,        // a partition in which each side removes the other, `span` after its start
};
inline constexpr auto family_names = std::to_array<std::string_view>(
    {"forgotten_flows", "idle_timeout", "reject", "outage", "proxy", "udp_blocked", "tcp_blocked",
     "one_way", "partition", "latency", "loss", "stalls", "reboot", "address_reuse", "sidecar",
     "slow_members", "pause", "removal"});
[[nodiscard]] constexpr std::string_view name_of(Family family) {
  return family_names[static_cast<std::size_t>(family)];
}
// True if the family describes a kind of network, in which running members still answer probes.
[[nodiscard]] constexpr bool is_harmless(Family family) {
  return family == Family::forgotten_flows || family == Family::idle_timeout ||
         family == Family::proxy || family == Family::latency || family == Family::udp_blocked ||
         family == Family::tcp_blocked;
}

enum class Tcp : std::uint8_t { pass, drop, reset };

struct Fault {
  Family family = Family::loss;
  Duration begin{};
  Duration end = forever;
  Members subjects = 0;

  // What is blocked from the subjects to the peers and, if `both_ways`, back.
  Members peers = 0;
  bool both_ways = true;
  bool drops_udp = false;
  Tcp tcp = Tcp::pass;  // also what happens to the packets of a forgotten flow

  Duration span{};
  Duration period{};
  Duration stagger{};  // between the stalls of successive members
  std::uint32_t loss_per_thousand = 0;
  VirtualProxy proxy = VirtualProxy::none;
  Members proxied = 0;         // those that are behind `proxy`, from their start
  bool has_nat = false;        // the proxy also changes the source of datagrams
  bool host_stays_up = false;  // reboot: only the process is killed and restarted

  [[nodiscard]] bool is_active(Duration at) const { return begin <= at && at < end; }
  [[nodiscard]] Duration first_stall(std::size_t member) const {
    return begin + stagger * static_cast<Duration::rep>(member) % period;
  }
};

struct Crash {
  Duration at{};
  Members victims = 0;
  bool loses_host = false;  // otherwise the process is killed
};

struct Schedule {
  std::uint64_t seed = 1;
  std::size_t members = 3;  // a member that reuses an address has this number
  NetworkType profile = NetworkType::lan;
  bool encrypted = false;
  Members memberlist_members = 0;  // those that follow memberlist's rules in a mixed cluster
  std::vector<Fault> faults{};     // all reboots end before the crash
  Crash crash{};
  PacketTransport transport = PacketTransport::udp;

  [[nodiscard]] bool uses_tcp() const { return transport == PacketTransport::tcp; }
  [[nodiscard]] const Fault* find(Family family) const;
  // Including a member that reuses an address.
  [[nodiscard]] std::size_t size() const { return members + (find(Family::address_reuse) ? 1 : 0); }
  // The members whose behaviour is checked and measured.
  [[nodiscard]] Members checked() const { return first_members(size()) & ~memberlist_members; }
};

[[nodiscard]] std::string_view name_of(NetworkType profile);
[[nodiscard]] std::string seconds_text(Duration span);
[[nodiscard]] std::string describe(const Schedule& schedule);

}  // namespace gossipod::sim::schedules
