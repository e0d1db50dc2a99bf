// Joiner: joins a cluster, once or with retries, and counts and logs the result like Serf's agent.
// A seed may be a list. One that resolves to this agent counts as contacted, so that all hosts can
// share the same seeds, but only another member ends the retries. From then on the node keeps the
// configured seeds, so that the two sides of a partition find each other even after a force-leave.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/log/log.h"
#include "app/seeds/seed_feed.h"

namespace gossipod::app::agent {

class Joiner {
 public:
  struct Retries {
    std::vector<std::string> seeds;    // lists are read again each time
    std::function<void()> on_settled;  // see JoinProgress::seeds_settled
    std::function<void(const Error&)> on_give_up;
    std::optional<JoinReport> first{};  // if the first attempt has already been made
  };

  // Borrows its arguments.
  Joiner(asio::io_context& io, Serf& node, Log& log, const Settings& settings)
      : io_{io}, node_{node}, log_{log}, settings_{settings}, timer_{io} {}

  // For seeds from clients and mDNS: rejects file: and exec: with invalid_address.
  void join(const std::vector<std::string>& seeds, serf::Replay replay,
            SerfAsync::Done<JoinReport> done);
  // Only for seeds from the agent's own settings: reads file: seeds and runs exec: seeds.
  void join(const std::vector<std::string>& seeds, SerfAsync::Done<JoinReport> done);
  // For a report of the previous function.
  [[nodiscard]] static bool reached_peer(const JoinReport& report);
  void retry(Retries retries);
  void stop_retrying();
  [[nodiscard]] serf::Replay configured_replay() const;

 private:
  void contact(std::vector<std::string> seeds, serf::Replay replay,
               const SerfAsync::Done<JoinReport>& done);
  void contact_configured(const std::vector<std::string>& seeds, SerfAsync::Done<JoinReport> done);
  void attempt();
  void on_attempt(const Result<JoinReport>& report);
  void schedule_attempt();
  void log_and_call(const SerfAsync::Done<JoinReport>& done, const Result<JoinReport>& report);

  asio::io_context& io_;
  Serf& node_;
  Log& log_;
  const Settings& settings_;
  asio::steady_timer timer_;
  Retries retries_;
  std::vector<std::string> kept_seeds_;  // of start_join and retry_join
  std::int64_t attempts_ = 0;
  bool self_answered_ = false;  // then retry_max_attempts does not apply, as in Serf
  bool stopped_ = false;
  std::shared_ptr<Shell> shell_ = std::make_shared<Shell>();
  std::optional<SeedFeed> feed_;
};

}  // namespace gossipod::app::agent
