// World: a cluster in virtual time. Whole sessions on the virtual network, the same code that runs
// in production; one seed draws everything: the network's weather, every node's dice, the script's.
//
// A script says what happens (stop, stall, split, leave, come back) and asks what everybody comes
// to believe, within how long. Meanwhile every turn of every member is checked: no member ever
// believes that it is dead itself, incarnations of others never go back, nothing is due in the
// past.
//
// Threads: one. Same seed, same script, same build: same trace_hash().
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/config.h>
#include <gossipod/limits.h>
#include <gossipod/observer.h>
#include <gossipod/stats.h>
#include <gossipod/swim/node.h>
#include <gossipod/virtual.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossipod::sim {

struct WorldOptions {
  std::size_t members = 5;
  VirtualConditions weather{};
  // Changes what member i is configured with, before it starts.
  std::function<void(std::size_t, Config&)> configure{};
  NetworkType network = NetworkType::lan;
  // Where the names of seeds lead now, as member i is told; nothing: there are none.
  std::function<std::vector<Endpoint>(std::size_t)> seeds{};
  // Who hears the facts of member i; may give none. Must outlive the world.
  std::function<Observer*(std::size_t)> observer{};
  // How far the wall clock of member i is ahead when it starts, for its state generation.
  std::function<Duration(std::size_t)> wall_clock{};
  // Called when member i starts, and for each change of a replicated map that it holds.
  std::function<void(std::size_t, const Config&)> on_start{};
  std::function<void(std::size_t, const swim::StateUpdate&)> on_state{};
  // Invariants of one member in so many of its turns are checked in full; the cheap ones always.
  std::uint32_t check_every = 16;
  bool measures_silence = false;  // see Heard::silence
  // True if member i knows no packet connections, like memberlist.
  std::function<bool(std::size_t)> lacks_framing{};
  std::size_t connections_max = limits::packet_connections_max;  // of each member
};

// Something a member told its application, and when.
struct Heard {
  TimePoint at;
  std::size_t by = 0;
  swim::Event::Kind kind{};
  std::string about;
  Incarnation incarnation;
  std::string accuser;  // if known
  Evidence evidence = Evidence::none;
  Duration silence{};  // since anything from the member's address last reached the reporter
};

// A user message that a member got.
struct Received {
  TimePoint at;
  std::size_t by = 0;
  std::string data;
};

// A member's notice that it has missed broadcasts.
struct Missed {
  std::size_t by = 0;
  Endpoint from;
  std::uint64_t count = 0;
};

class World {
 public:
  World(std::uint64_t seed, WorldOptions options);
  ~World();
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  // --- The script
  void start(std::size_t member);  // bound, alone
  void start_all_joined();         // one after another, each joins the first
  void join(std::size_t member, std::size_t seed);
  swim::OperationId leave(std::size_t member);  // for outcome()
  void remove(std::size_t member, std::size_t whom);
  void set_metadata(std::size_t member, std::string_view metadata);
  // Its address changes: for a member that is bound to all of them.
  void move(std::size_t member, const Endpoint& to);
  bool broadcast(std::size_t member, std::string_view data);             // false if it is refused
  void send(std::size_t member, std::size_t to, std::string_view data);  // as one packet
  Result<Stamp> update_state(std::size_t member, const StateBatch& batch);
  // Returns the operation, for outcome().
  swim::OperationId sync_state(std::size_t member);
  void kill(std::size_t member);  // gone, without a word
  // Power loss: its connections stay half-open, and its address is silent until the host boots or
  // a member starts there.
  void lose_host(std::size_t member);
  void boot_host(std::size_t member) { loop_.boot_host(address_of(member)); }
  // Address reuse: when `member` starts, it binds the address of `previous`.
  void reuse_address(std::size_t member, std::size_t previous) { members_[member].host = previous; }
  // Comes back as a new process: same name and address, nothing remembered.
  void restart(std::size_t member, std::string_view metadata = {});
  void stall(std::size_t member, Duration how_long);  // alive, but not scheduled
  // What it sends and what comes for it waits, while its timers go on: see valve.h.
  void hold(std::size_t member);
  void freeze(std::size_t member);  // its timers too, once it has begun a probe
  void release(std::size_t member);
  void cut(std::size_t from, std::size_t to);  // one direction only
  void put_behind_nat(std::size_t member);     // its datagrams come from another port
  void deafen(std::size_t member);             // hears no datagrams; streams pass
  void mute(std::size_t member);               // nobody hears its datagrams; streams pass
  // A sidecar carries its TCP connections, and those that it accepts come from a loopback address.
  void put_behind_proxy(std::size_t member, VirtualProxy proxy);
  // Longer datagrams from and to this process are dropped.
  void limit_datagrams(std::size_t member, std::size_t bytes);
  // A datagram of the script's own making, from that member's socket.
  void say(std::size_t member, std::size_t to, Bytes datagram);
  void split(std::size_t first_of_second_half);  // the members from that one on, by themselves
  void heal();
  void set_weather(const VirtualConditions& weather) { loop_.set_conditions(weather); }
  void run_for(Duration span) { loop_.run_for(span); }

  // --- What is believed
  // Lets time pass until it holds, or `within` is over.
  bool until(const std::function<bool()>& holds, Duration within);
  [[nodiscard]] bool runs(std::size_t member) const { return members_[member].node != nullptr; }
  [[nodiscard]] bool is_stalled(std::size_t member) const {
    return members_[member].stalled_until > now();
  }
  [[nodiscard]] std::optional<MemberState> sees(std::size_t who, std::size_t whom) const;
  // Every running member but `whom` itself; somebody who does not know it does not see it alive.
  [[nodiscard]] bool everyone_sees(std::size_t whom, MemberState state) const;
  [[nodiscard]] bool anyone_sees(std::size_t whom, MemberState state) const;
  // Nobody counts it as a member: dead, left or forgotten.
  [[nodiscard]] bool gone_everywhere(std::size_t whom) const;
  // Every running member sees every running member alive, and nobody else.
  [[nodiscard]] bool settled() const;
  [[nodiscard]] Incarnation incarnation(std::size_t member) const;  // its own
  [[nodiscard]] std::string metadata(std::size_t who, std::size_t whom) const;

  // --- What happened
  [[nodiscard]] const std::vector<Heard>& heard() const { return heard_; }
  void forget_heard() { heard_.clear(); }
  [[nodiscard]] const std::vector<Received>& received() const { return received_; }
  [[nodiscard]] const std::vector<Missed>& missed() const { return missed_; }
  // Nothing while the operation is in progress.
  [[nodiscard]] std::optional<Result<void>> outcome(swim::OperationId operation) const;
  void forget_received() { received_.clear(); }
  [[nodiscard]] std::size_t count(swim::Event::Kind kind) const;
  // Deaths told of members that were running, and not stalled, when they were told.
  [[nodiscard]] std::uint64_t false_positives() const { return false_positives_; }
  [[nodiscard]] std::uint64_t counter(std::size_t member, Counter counter) const;
  [[nodiscard]] Stats gauges(std::size_t member) const;
  [[nodiscard]] std::uint64_t trace_hash() const { return loop_.trace_hash(); }
  [[nodiscard]] TimePoint now() const { return loop_.now(); }
  [[nodiscard]] VirtualLoop& loop() { return loop_; }
  [[nodiscard]] std::size_t size() const { return members_.size(); }
  [[nodiscard]] swim::Node& machine(std::size_t member);
  [[nodiscard]] static std::string name_of(std::size_t member);
  [[nodiscard]] static Endpoint endpoint_of(std::size_t member);
  // endpoint_of(member), unless it reuses the address of another member.
  [[nodiscard]] Endpoint address_of(std::size_t member) const {
    return endpoint_of(members_[member].host.value_or(member));
  }

 private:
  struct Running;
  struct Member {
    std::unique_ptr<Running> node;
    TimePoint stalled_until{};
    std::uint32_t lives = 0;
    std::string metadata;
    std::optional<std::size_t> host;  // whose address it reuses
    bool has_proxy = false;
  };
  [[nodiscard]] Config config_of(std::size_t member) const;
  void attach(std::size_t index, const Config& config, Running& node, Observer* observer);
  void touch(std::size_t member);
  void on_turn(std::size_t member, TimePoint now);
  void listen(std::size_t member, TimePoint now);
  void look_up_seeds(std::size_t member);

  const std::uint64_t seed_;
  const WorldOptions options_;
  VirtualLoop loop_;
  struct Shared;
  std::unique_ptr<Shared> shared_;
  std::vector<Member> members_;
  std::vector<Heard> heard_;
  std::vector<Received> received_;
  std::vector<Missed> missed_;
  std::vector<std::optional<Result<void>>> outcomes_;  // by operation, from 1
  std::uint64_t false_positives_ = 0;
};

}  // namespace gossipod::sim
