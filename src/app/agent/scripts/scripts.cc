#include "app/agent/scripts/scripts.h"

#include <algorithm>
#include <chrono>
#include <format>
#include <utility>

#include "app/agent/config/default_paths.h"
#include "app/agent/scripts/script_run.h"

namespace gossipod::app::agent {
namespace {

bool is_expired_query(const ScriptJob& job) {
  return job.event && job.event->kind == serf::Event::Kind::query &&
         job.event->timeout > Duration{} &&
         std::chrono::steady_clock::now() - job.received > job.event->remaining;
}

std::string entry_title(const JournalEntry& entry) {
  if (!entry.event) return std::format("{}:{}", service_event, entry.change.name);
  const std::string kind = to_string(entry.event->kind);
  return entry.event->members.empty() ? std::format("{}:{}", kind, entry.event->name) : kind;
}

bool has_new_command(const JournalEntry& entry, const std::vector<std::string>& commands) {
  return std::ranges::any_of(commands, [&](const std::string& command) {
    return std::ranges::count(entry.handlers, command, &HandlerProgress::command) == 0;
  });
}

std::size_t waiting_runs(const JournalEntries& entries) {
  std::size_t count = 0;
  for (const auto& [number, entry] : entries) {
    count += static_cast<std::size_t>(
        std::ranges::count(entry.handlers, Progress::waiting, &HandlerProgress::progress));
  }
  return count;
}

}  // namespace

Scripts::Scripts(asio::io_context& io, Log& log, Hooks hooks)
    : io_{io}, log_{log}, hooks_{std::move(hooks)} {}

Result<void> Scripts::open(const Settings& settings) {
  const auto lock = lock_file(optional_state_path(settings, "handlers"));
  auto stored = ScriptJournal::read(settings);
  if (!stored) return stored.error();
  if (auto opened = instances_.open(settings); !opened) return opened;
  configure(settings);
  if (stored->truncated) log_.warn("agent: The incomplete end of the handler journal was skipped");
  log_interrupted(stored->entries);
  JournalEntries waiting;
  std::map<std::string, std::size_t> discarded;
  for (auto& [number, entry] : stored->entries) {
    const auto started =
        std::ranges::count(entry.handlers, Progress::started, &HandlerProgress::progress);
    if (entry.event && started > 0) interrupted_.push_back(entry.event);
    const std::vector<std::string> commands = commands_for(entry);
    // Nothing shows which new command replaces which old one, so the old ones run.
    const bool keeps_old = stored->is_private && has_new_command(entry, commands);
    for (auto& [command, progress] : entry.handlers) {
      const bool waits = progress == Progress::waiting;
      if (waits && (keeps_old || std::ranges::count(commands, command) > 0)) continue;
      if (waits) ++discarded[command];
      progress = Progress::finished;
    }
    if (push_jobs(entry, /*restored=*/true)) waiting[events_] = std::move(entry);
    queue_.set_configured(scripts_);
  }
  for (const auto& [command, count] : discarded) {
    log_.warn(
        std::format("agent: Script '{}' is no longer configured for {} stored events, "
                    "which are discarded",
                    command, count));
  }
  awaits_start_ = !waiting.empty();
  if (awaits_start_)
    log_.info(std::format("agent: Resuming {} stored handler runs", waiting_runs(waiting)));
  journal_.open(settings, std::move(waiting));
  return {};
}

void Scripts::on_started() {
  awaits_start_ = false;
  start_ready();
}

void Scripts::configure(const Settings& settings) {
  scripts_ = parse_event_scripts(settings.event_handlers);
  timeout_ = settings.script_timeout;
  queue_.set_configured(scripts_);
  queue_.set_serial(settings.serialize_handlers);
  start_ready();
}

void Scripts::on_event(const serf::Event& event) {
  if (event.kind == serf::Event::Kind::user && take_interrupted(event)) return;
  if (event.members.empty()) {
    enqueue({.event = std::make_shared<serf::Event>(event)});
  } else {
    static_cast<void>(membership_.push(std::make_unique<serf::Event>(event)));  // never drops
  }
  start_ready();
}

// A handler that resets the host can do so before the snapshot's record of its event is on disk.
// Other members then replay the event.
bool Scripts::take_interrupted(const serf::Event& event) {
  const auto erased = std::erase_if(interrupted_, [&](const auto& earlier) {
    return earlier->ltime == event.ltime && earlier->name == event.name &&
           earlier->payload == event.payload;
  });
  if (erased > 0)
    log_.info(std::format("agent: Skipped a replay of the interrupted 'user:{}'", event.name));
  return erased > 0;
}

void Scripts::on_service_changes(const std::vector<ServiceChange>& changes) {
  // The next process reports the net changes. This agent's own leave is not among them.
  if (suspended_) return;
  for (const ServiceChange& change : changes) {
    if (commands_for({.change = change}).empty()) continue;
    enqueue({.change = change});
    instances_.on_reported(change);
  }
  start_ready();
}

std::vector<ServiceChange> Scripts::known_instances() const {
  std::vector<ServiceChange> removals = instances_.removals();
  std::erase_if(removals,
                [this](const ServiceChange& one) { return commands_for({.change = one}).empty(); });
  return removals;
}

std::vector<std::string> Scripts::commands_for(const JournalEntry& entry) const {
  std::vector<std::string> commands;
  for (const auto& [filter, command] : scripts_) {
    if (entry.event ? filter.matches(*entry.event) : filter.matches_service(entry.change.name))
      commands.push_back(command);
  }
  return commands;
}

void Scripts::enqueue(JournalEntry entry) {
  for (std::string& command : commands_for(entry)) entry.handlers.push_back({std::move(command)});
  // Only the process that has received a query can respond to it.
  const bool is_query = entry.event && entry.event->kind == serf::Event::Kind::query;
  if (push_jobs(entry, /*restored=*/false) && !is_query) journal_.add(events_, std::move(entry));
}

// Gives the entry the next event number. Returns true if any of its handlers waits in the queue.
bool Scripts::push_jobs(JournalEntry& entry, bool restored) {
  ++events_;
  bool any = false;
  for (auto& [command, progress] : entry.handlers) {
    if (progress != Progress::waiting) continue;
    ScriptJob job{command, entry.event, events_, std::chrono::steady_clock::now()};
    if (!entry.event) job.services.push_back(entry.change);
    job.restored = restored;
    if (queue_.push(std::move(job))) {
      any = true;
      continue;
    }
    progress = Progress::finished;
    if (dropped_[command]++ > 0) continue;
    log_.error(std::format("agent: Script '{}' is {} MiB of events behind, dropping new ones",
                           command, ScriptQueue::bytes_max >> 20U));
  }
  return any;
}

void Scripts::reap() {
  for (const Active& active : active_) {
    if (const auto took = active.run->reap()) hooks_.ran(active.run->job().command, *took);
  }
  advance();
}

void Scripts::allow_takeover() {
  journal_.set_owned(false);
  instances_.allow_takeover();
}

void Scripts::abandon() {
  suspend();
  // After a start that failed, the next one reports the same members again.
  while (const auto event = awaits_start_ ? std::nullopt : membership_.pop())
    enqueue({.event = std::make_shared<serf::Event>(*event)});
  for (Active& active : std::exchange(active_, {})) {
    if (active.run->state() != ScriptRun::State::running) conclude(active);
  }
  journal_.flush();
  instances_.flush();
  for (const auto& [command, count] : queue_.clear()) {
    log_dropped(command);
    if (stores_events() || journal_.is_taken_over()) continue;
    log_.warn(
        std::format("agent: Script '{}' killed with {} events unfinished; only an agent with "
                    "a writable state folder or snapshot_path keeps them for its next start",
                    command, count));
  }
  if (!stores_events()) return;
  log_interrupted(journal_.entries());
  if (const std::size_t count = waiting_runs(journal_.entries()); count > 0)
    log_.info(std::format("agent: Stored {} handler runs for the next start", count));
}

void Scripts::log_interrupted(const JournalEntries& entries) {
  for (const auto& [number, entry] : entries) {
    for (const auto& [command, progress] : entry.handlers) {
      if (progress != Progress::started) continue;
      log_.warn(std::format("agent: Script '{}' was interrupted during '{}', which is not repeated",
                            command, entry_title(entry)));
    }
  }
}

void Scripts::log_dropped(const std::string& command) {
  if (const auto dropped = dropped_.extract(command))
    log_.error(std::format("agent: Script '{}' missed {} events", command, dropped.mapped()));
}

std::optional<ScriptJob> Scripts::next_job() {
  if (awaits_start_) return std::nullopt;
  while (queue_.has_room_for_membership()) {
    const auto event = membership_.pop();
    if (!event) break;
    enqueue({.event = std::make_shared<serf::Event>(*event)});
  }
  return suspended_ ? std::nullopt : queue_.start_next();
}

void Scripts::start_ready() {
  while (auto job = next_job()) {
    const bool expired = is_expired_query(*job);
    if (expired) {
      log_.warn(
          std::format("agent: Script '{}' skipped a query whose timeout had passed", job->command));
    }
    if (expired || !journal_.on_start(*job)) {
      queue_.finish(job->command);
      log_dropped(job->command);
      continue;
    }
    Active active{std::make_shared<ScriptRun>(io_, log_, *std::move(job), [this] { advance(); })};
    active.run->start(hooks_.self(), timeout_);
    if (const ScriptJob& started = active.run->job(); started.event && !started.restored)
      hooks_.started(*started.event);
    if (active.run->state() == ScriptRun::State::complete) {
      conclude(active);
    } else {
      active_.push_back(std::move(active));
    }
  }
}

void Scripts::advance() {
  for (Active& active : active_) {
    if (active.run->state() == ScriptRun::State::lingering) dequeue(active);
    if (active.run->state() == ScriptRun::State::complete) conclude(active);
  }
  std::erase_if(active_, [](const Active& active) {
    return active.run->state() == ScriptRun::State::complete;
  });
  start_ready();
  if (idle()) hooks_.idle();
}

void Scripts::conclude(Active& active) {
  const std::string response = active.run->report();
  if (!response.empty()) hooks_.respond(*active.run->job().event, response);
  dequeue(active);
}

void Scripts::dequeue(Active& active) {
  if (!std::exchange(active.queued, false)) return;
  const std::string& command = active.run->job().command;
  queue_.finish(command);
  journal_.on_finish(active.run->job());
  log_dropped(command);
}

}  // namespace gossipod::app::agent
