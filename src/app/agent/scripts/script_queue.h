// ScriptQueue: holds the events that handlers have yet to process, and decides which may start.
//
// A command processes its events in order, one at a time. The handlers of a membership event start
// when those of all earlier membership events have finished. A command that is no longer configured
// keeps its order with all others among events of one kind, because any of them may replace it.
// Everything else runs concurrently, unless the queue is serial. The oldest job never waits for a
// newer one that has yet to start.
#pragma once

#include <gossipod/serf/types.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/agent/scripts/event_script.h"
#include "app/services/service_change.h"

namespace gossipod::app::agent {

struct ScriptJob {
  std::string command;
  std::shared_ptr<const serf::Event> event;          // null if the job has `services`
  std::uint64_t event_number = 0;                    // increases with each event
  std::chrono::steady_clock::time_point received{};  // a query's `remaining` counts from here
  std::vector<ServiceChange> services{};
  std::vector<std::uint64_t> merged_numbers{};  // the event numbers of `services` after the first
  bool restored = false;                        // an earlier process received the event
};

class ScriptQueue {
 public:
  // Per command. Membership events count separately, so that other events cannot displace them.
  static constexpr std::size_t membership_events_max = 4096;
  static constexpr std::size_t bytes_max = std::size_t{64} << 20U;
  static constexpr std::size_t event_overhead = 512;  // counts in addition to an event's content

  // Serial: one job at a time, in the order of push(). Applies to queued jobs too.
  void set_serial(bool serial) { serial_ = serial; }
  // Applies to the commands that have jobs now.
  void set_configured(const std::vector<EventScript>& scripts);

  // Returns false if the limit is reached. Service changes join those that are still waiting.
  // Membership events are always accepted, so the caller holds them back while there is no room.
  [[nodiscard]] bool push(ScriptJob job);
  [[nodiscard]] bool has_room_for_membership() const;
  // Returns a job that may start now. It counts as running until finish().
  [[nodiscard]] std::optional<ScriptJob> start_next();
  void finish(const std::string& command);

  // Drops all jobs, including running ones, and returns their number by command.
  std::map<std::string, std::size_t> clear();

 private:
  struct Entry {
    ScriptJob job;
    std::uint64_t position = 0;  // among all commands
    std::size_t bytes = 0;
  };
  struct Command {
    std::deque<Entry> entries;  // never empty
    std::size_t membership_jobs = 0;
    std::size_t bytes = 0;
    bool running = false;  // the first entry
    bool retired = false;  // no longer configured
  };

  // True if a job of the same kind, from the events in [from, job), must run before `job`.
  [[nodiscard]] bool follows_another(const Command& command, const ScriptJob& job,
                                     std::uint64_t from = 0) const;
  [[nodiscard]] bool may_start(const Command& command) const;

  std::map<std::string, Command> commands_;
  std::multiset<std::uint64_t> membership_events_;  // the event number of each unfinished job
  std::uint64_t next_position_ = 0;
  bool serial_ = false;
};

}  // namespace gossipod::app::agent
