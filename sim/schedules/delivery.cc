#include "delivery.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <chrono>
#include <random>
#include <set>
#include <string>
#include <utility>

#include "injector.h"
#include "warm_up.h"

namespace gossipod::sim::schedules {
namespace {

class DeliveryRun {
 public:
  explicit DeliveryRun(const Schedule& schedule)
      : schedule_{schedule},
        truth_{schedule},
        world_{schedule.seed, world_options(schedule, Rules::gossipod)},
        injector_{warm_up(world_, truth_), truth_},
        rng_{schedule.seed} {}

  DeliveryOutcome finish() {
    send_until(std::max(schedule_.crash.at, truth_.epochs().back().begin) +
               std::chrono::seconds{5});
    injector_.run_until(injector_.now() + std::chrono::minutes{2});
    count_deliveries();
    // These run from the first message to the end, and implement multicast.
    Members steady = schedule_.checked();
    for (const Epoch& epoch : truth_.epochs()) steady &= epoch.running;
    for (const std::size_t sender : list_of(steady)) {
      for (const std::size_t receiver : list_of(steady & ~only(sender))) {
        check_pair(sender, receiver, steady);
      }
    }
    for (const std::size_t sender :
         list_of(schedule_.checked() & ~truth_.epochs().back().running)) {
      for (const std::size_t receiver : list_of(steady)) check_orphans(sender, receiver, steady);
    }
    for (const Missed& notice : world_.missed()) outcome_.missed += notice.count;
    return std::move(outcome_);
  }

 private:
  std::size_t below(std::size_t bound) { return static_cast<std::size_t>(rng_() % bound); }

  void send_until(Duration end) {
    constexpr Duration::rep bursts = 100;
    while (injector_.now() < end) {
      const std::size_t sender = below(schedule_.size());
      const std::size_t count = below(8) == 0 ? below(60) : 1;
      for (std::size_t i = 0; i < count && world_.runs(sender); ++i) send(sender);
      injector_.run_until(injector_.now() +
                          end / bursts * static_cast<Duration::rep>(below(100)) / 50);
    }
  }

  void send(std::size_t sender) {
    constexpr std::size_t fragmented = 1320;  // fits a packet as a broadcast, but not in one frame
    std::string data = std::to_string(senders_.size()) + " ";
    data.resize(below(16) == 0 ? fragmented : 8 + below(200), 'x');
    if (!world_.broadcast(sender, data)) return;
    senders_.push_back(sender);
    after_restart_.push_back(truth_.started(sender, injector_.now()) != Duration{0});
  }

  void count_deliveries() {
    for (const Received& one : world_.received()) {
      const std::size_t message = std::stoul(one.data);
      const Duration life = truth_.started(one.by, one.at - injector_.origin());
      const bool first = delivered_.emplace(one.by, message).second;
      if (first && senders_[message] != one.by) continue;
      if (!has(schedule_.checked(), one.by) || !has(schedule_.checked(), senders_[message]))
        continue;
      // A restarted process cannot know what gossip brought to its predecessor.
      if (life != Duration{0}) continue;
      add(Check::duplicate_delivery,
          World::name_of(one.by) + " got message " + std::to_string(message) + " twice");
    }
  }

  [[nodiscard]] static bool has_route(const Epoch& epoch, std::size_t sender, std::size_t receiver,
                                      Members relays) {
    return has(epoch.udp[sender], receiver) ||
           (epoch.udp[sender] & epoch.udp[receiver] & relays) != 0;
  }

  [[nodiscard]] bool declared_dead(std::size_t by, std::size_t about) const {
    return std::ranges::any_of(world_.heard(), [&](const Heard& heard) {
      return heard.kind == swim::Event::Kind::dead && heard.by == by &&
             heard.about == World::name_of(about);
    });
  }

  [[nodiscard]] std::uint64_t reported_missed(std::size_t sender, std::size_t receiver) const {
    std::uint64_t reported = 0;
    for (const Missed& notice : world_.missed()) {
      if (notice.by == receiver && notice.from == world_.address_of(sender)) {
        reported += notice.count;
      }
    }
    return reported;
  }

  // The sender has stopped. What a neighbour of the receiver got must reach the
  // receiver too, or be reported.
  void check_orphans(std::size_t sender, std::size_t receiver, Members steady) {
    const Members neighbours = truth_.epochs().back().udp[receiver] & steady;
    std::uint64_t lacking = 0;
    for (std::size_t message = 0; message < senders_.size(); ++message) {
      if (senders_[message] != sender || delivered_.contains({receiver, message})) continue;
      if (after_restart_[message]) continue;  // the sender may not have joined yet
      const auto got = [&](std::size_t other) { return delivered_.contains({other, message}); };
      if (std::ranges::any_of(list_of(neighbours), got)) ++lacking;
    }
    if (const std::uint64_t reported = reported_missed(sender, receiver); reported < lacking) {
      add(Check::silent_loss, World::name_of(receiver) + " lacks " + std::to_string(lacking) +
                                  " messages from the stopped " + World::name_of(sender) +
                                  " and reported " + std::to_string(reported));
    }
  }

  void check_pair(std::size_t sender, std::size_t receiver, Members steady) {
    std::uint64_t sent = 0;
    std::uint64_t lacking = 0;
    for (std::size_t message = 0; message < senders_.size(); ++message) {
      if (senders_[message] != sender) continue;
      ++sent;
      if (!delivered_.contains({receiver, message})) ++lacking;
    }
    const std::uint64_t reported = reported_missed(sender, receiver);
    const auto connected = [&](const Epoch& epoch) {
      return has_route(epoch, sender, receiver, steady);
    };
    const std::string detail = World::name_of(receiver) + " lacks " + std::to_string(lacking) +
                               " of " + std::to_string(sent) + " messages from " +
                               World::name_of(sender) + " and reported " + std::to_string(reported);
    // A long stall exceeds the retention, like a partition.
    const bool stalls_briefly =
        truth_.bounds().stall < std::chrono::seconds{limits::multicast_retention_seconds / 2};
    if (stalls_briefly && std::ranges::all_of(truth_.epochs(), connected) &&
        !declared_dead(sender, receiver)) {
      outcome_.guaranteed += sent;
      if (lacking > 0 || reported > 0) add(Check::lost_message, detail);
    } else if (connected(truth_.epochs().back()) &&
               world_.sees(sender, receiver) == MemberState::alive && reported < lacking) {
      add(Check::silent_loss, detail);
    }
  }

  void add(Check check, std::string detail) {
    if (std::ranges::count(outcome_.violations, check, &Violation::check) > 0) return;
    outcome_.violations.push_back({check, std::move(detail)});
  }

  const Schedule& schedule_;
  Truth truth_;
  World world_;
  Injector injector_;
  std::mt19937_64 rng_;
  std::vector<std::size_t> senders_;                         // by message
  std::vector<bool> after_restart_;                          // by message
  std::set<std::pair<std::size_t, std::size_t>> delivered_;  // receiver and message
  DeliveryOutcome outcome_;
};

}  // namespace

DeliveryOutcome run_with_broadcasts(const Schedule& schedule) {
  return DeliveryRun{schedule}.finish();
}

}  // namespace gossipod::sim::schedules
