// ViewMachine: the state machine that decides the View, for systemd, /readyz, DNS, handlers and all
// other interfaces. It has no clock and does no I/O. Call update() after each input.
#pragma once

#include <gossipod/event.h>
#include <gossipod/member.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/view/view.h"

namespace gossipod::app::agent {

class ViewMachine {
 public:
  using Time = std::chrono::steady_clock::time_point;

  enum class State : std::uint8_t {
    starting,   // it has seeds or a snapshot, and no other host has responded yet
    connected,  // another host responds, or none is expected
    cut_off,    // no other host responds, or all are dead
    returning,  // a host has responded again; the other members return one by one
    expired,    // it was starting or cut off for blind_max, and now serves what it knows
  };
  // The node has no events for these.
  struct Node {
    std::size_t members = 1;  // alive or suspect, including itself
    bool rejoining = false;
    bool name_in_use = false;
  };
  struct Output {
    View view;
    std::vector<std::string> probes;  // report any answer to on_response()
    bool udp_only = false;            // a ping is enough for these probes
    Time next_update;
  };

  ViewMachine(Time now, Member self, Duration probing_interval, const Settings& settings,
              std::set<Endpoint> snapshot);

  void on_event(Time now, const Event& event);
  // A failed member was forced to leave, or was reaped.
  void on_removed(const Member& member) { forget(member.name); }
  // The snapshot's current members. Those that only the snapshot lists are removed without events.
  void on_snapshot(const std::set<Endpoint>& snapshot);
  void on_progress(JoinProgress progress);
  void on_response(Time now);
  [[nodiscard]] Output update(Time now, const Node& node);

  [[nodiscard]] State state() const { return state_; }

 private:
  struct Peer {
    std::string host;
    std::string agent;  // that it is tied to
    MemberState state;
  };
  using Peers = std::map<std::string, Peer>;

  void on_member(Time now, const Event& event);
  void on_silence(Time now);
  void on_contact(Time now);
  void cut_off(Time now);
  void advance(Time now, const Node& node);
  void probe(Time now, Output& output);

  void forget(const std::string& name);
  [[nodiscard]] const std::string& host_of(const Peer& peer) const;
  [[nodiscard]] std::size_t count_hosts(std::initializer_list<const Peers*> groups) const;
  [[nodiscard]] std::size_t local_peers() const;
  [[nodiscard]] bool is_large() const;
  [[nodiscard]] bool misses_members() const;

  const Duration interval_;
  const Duration blind_max_;
  const Time started_;
  Member self_;

  // Members that left or announced their failure are in none of these.
  Peers local_;                  // on this host
  Peers live_, dead_;            // on other hosts
  std::size_t peak_hosts_ = 0;   // of `live_`
  std::set<Endpoint> snapshot_;  // its members on other hosts
  std::set<Endpoint> awaited_;   // those of them that have yet to return
  bool in_start_join_;
  bool awaits_seed_;
  bool seeds_are_local_ = true;
  bool node_isolated_ = false;

  // An outage lasts until the state is `connected` or `expired`.
  State state_ = State::starting;
  Time expires_at_;
  Time return_min_, return_max_;  // the earliest and latest end of `returning`
  bool is_first_outage_ = true;
  bool is_blind_ = true;         // false if only negative answers are withheld
  bool returns_slowly_ = false;  // the outage is a partition

  // Probes test whether another host responds. They run until one does.
  std::optional<int> rounds_;
  bool death_in_doubt_ = false;  // a member was declared dead while they were unanswered
  Time next_round_{};
  std::string last_probed_ = self_.name;
};

}  // namespace gossipod::app::agent
