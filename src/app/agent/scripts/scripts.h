// Scripts: runs the event handlers, in the order that ScriptQueue decides. Events whose handlers
// have not started survive a restart. A handler never starts twice for one event.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <asio/io_context.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/log/log.h"
#include "app/agent/scripts/event_script.h"
#include "app/agent/scripts/known_instances.h"
#include "app/agent/scripts/script_journal.h"
#include "app/agent/scripts/script_queue.h"
#include "cluster/events/serf_queue.h"

namespace gossipod::app::agent {

class ScriptRun;

class Scripts {
 public:
  struct Hooks {
    std::function<serf::Member()> self;
    std::function<void(const serf::Event& query, const std::string& response)> respond;
    std::function<void(const serf::Event& event)> started;
    std::function<void(const std::string& command, Duration took)> ran;
    std::function<void()> idle;  // the last script has finished
  };

  Scripts(asio::io_context& io, Log& log, Hooks hooks);

  // Configures the scripts, and queues the events that an earlier process has stored. If there are
  // any, nothing runs before on_started(), so that a start that fails interrupts none of them.
  Result<void> open(const Settings& settings);
  void on_started();
  // Queued events keep their scripts, and their order relative to the events of the new scripts.
  void configure(const Settings& settings);
  [[nodiscard]] const std::vector<EventScript>& configured() const { return scripts_; }

  void on_event(const serf::Event& event);
  void on_service_changes(const std::vector<ServiceChange>& changes);
  // As removals, for the configured handlers.
  [[nodiscard]] std::vector<ServiceChange> known_instances() const;
  void reap();  // call after SIGCHLD
  [[nodiscard]] bool idle() const { return active_.empty(); }
  [[nodiscard]] bool stores_events() const { return journal_.is_storing(); }
  // No more scripts start. Events are still queued and stored.
  void suspend() { suspended_ = true; }
  // Kills running scripts, and logs what becomes of their events and of the queued ones.
  void abandon();
  void allow_takeover();  // of the stored events, by a new agent

 private:
  struct Active {
    std::shared_ptr<ScriptRun> run;
    bool queued = true;  // other jobs still wait for it
  };

  [[nodiscard]] std::vector<std::string> commands_for(const JournalEntry& entry) const;
  bool take_interrupted(const serf::Event& event);
  void enqueue(JournalEntry entry);
  bool push_jobs(JournalEntry& entry, bool restored);
  std::optional<ScriptJob> next_job();
  void log_interrupted(const JournalEntries& entries);
  void log_dropped(const std::string& command);
  void start_ready();
  void advance();
  void conclude(Active& active);
  void dequeue(Active& active);

  asio::io_context& io_;
  Log& log_;
  Hooks hooks_;
  std::vector<EventScript> scripts_;
  Duration timeout_{};
  // Every membership event passes through here, and is coalesced while queue_ has no room for it.
  cluster::SerfQueue membership_{0};
  ScriptQueue queue_;
  ScriptJournal journal_{log_};
  KnownInstances instances_{log_};
  std::vector<std::shared_ptr<const serf::Event>> interrupted_;  // in the earlier process
  bool awaits_start_ = false;
  bool suspended_ = false;
  std::vector<Active> active_;  // running, or waiting for the end of their output
  std::uint64_t events_ = 0;
  std::map<std::string, std::size_t> dropped_;  // by command, and not yet logged
};

}  // namespace gossipod::app::agent
