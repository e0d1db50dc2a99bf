// Plan: a schedule under construction, with its random numbers and the steps that episodes share.
// Draw at most once in a list of function arguments, whose order of evaluation is unspecified.
#pragma once

#include <initializer_list>
#include <random>

#include "schedule.h"

namespace gossipod::sim::contract {

class Plan {
 public:
  explicit Plan(std::uint64_t seed) : rng_{seed} { schedule.seed = seed; }

  // --- Chance, without the standard distributions, which differ between libraries
  std::size_t below(std::size_t bound) { return static_cast<std::size_t>(rng_() % bound); }
  bool percent(std::size_t chance) { return below(100) < chance; }
  Duration between(Duration low, Duration high) {
    return low + Duration{static_cast<Duration::rep>(rng_() >> 1U)} % (high - low);
  }
  template <class T>
  T pick(std::initializer_list<T> choices) {
    return choices.begin()[below(choices.size())];
  }
  std::size_t one_of(Hosts hosts) { return list_of(hosts)[below(list_of(hosts).size())]; }
  std::size_t any() { return one_of(all()); }
  std::size_t other_than(std::size_t host) { return one_of(all() & ~only(host)); }
  Hosts some();  // at least one host, and never all
  Hosts one_or_some() { return percent(65) ? only(any()) : some(); }
  [[nodiscard]] Hosts all() const { return first_members(setups.size()); }

  // --- Steps. Those without a text are not described.
  void add(Duration at, std::string text, std::function<void(Cluster&)> run);
  void act(Duration at, std::size_t host, const std::string& text,
           std::function<void(Application&)> run);
  struct Joining {
    std::vector<std::size_t> seeds{};
    bool replay = false;
    bool syncs = false;  // calls sync_state when it has joined
  };
  void start(Duration at, const Setup& setup);
  void join(Duration at, std::size_t host, const Joining& joining);
  void end(Duration at, std::size_t host, Ending how);
  void inject(Duration at, Duration span, const NetworkFault& fault);  // span 0: for ever
  void send(Duration at, std::size_t host, const Burst& burst);
  void write(Duration at, std::size_t host, const StateBatch& batch);

  // --- Random calls
  Burst burst();
  StateBatch batch();
  StateBatch large_batch();
  // Sends and writes at random times. The first is at `from`.
  void traffic(Duration from, Duration span, Hosts hosts, std::size_t steps);

  std::vector<Setup> setups;  // by host
  Schedule schedule;

 private:
  std::string noise(std::size_t bytes);

  std::mt19937_64 rng_;
};

[[nodiscard]] std::string names_of(Hosts hosts);
[[nodiscard]] inline std::string text_of(Duration span) { return text_of(seconds_of(span)); }

// Adds one random fault or change of membership, and calls that are likely to suffer from it.
void add_episode(Plan& plan, Duration at);
// Adds an outage during which a sender forgets the absent member, by a restart or by `remove`.
void add_forgotten_member(Plan& plan, Duration at);
// Adds an outage during which a process of another name has the absent member's address.
void add_borrowed_address(Plan& plan, Duration at);
// A sender is cut off after a member has heard its leave, while another lacks its messages.
void add_interrupted_leave(Plan& plan, Duration at);
// UDP is blocked for some or all members, mostly for the whole run.
void add_udp_firewall(Plan& plan);
// Some or all members are behind proxies from their start.
void add_sidecars(Plan& plan);
// From `at` on, rolling restarts change the transport to TCP and back.
void add_migration(Plan& plan, Duration at);

}  // namespace gossipod::sim::contract
