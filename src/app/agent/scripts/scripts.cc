#include "app/agent/scripts/scripts.h"

#include <fmt/format.h>

#include <chrono>
#include <utility>

#include "app/agent/scripts/script_run.h"

namespace gossipod::app::agent {
namespace {

bool is_expired_query(const ScriptJob& job) {
  return job.event && job.event->kind == serf::Event::Kind::query &&
         job.event->timeout > Duration{} &&
         std::chrono::steady_clock::now() - job.received > job.event->remaining;
}

}  // namespace

Scripts::Scripts(asio::io_context& io, Log& log, Hooks hooks)
    : io_{io}, log_{log}, hooks_{std::move(hooks)} {}

void Scripts::configure(const Settings& settings) {
  scripts_ = parse_event_scripts(settings.event_handlers);
  timeout_ = settings.script_timeout;
  queue_.set_serial(settings.serialize_handlers);
  start_ready();
}

void Scripts::on_event(const serf::Event& event) {
  if (event.members.empty()) {
    enqueue(event);
  } else {
    static_cast<void>(membership_.push(std::make_unique<serf::Event>(event)));  // never drops
  }
  start_ready();
}

void Scripts::enqueue(const serf::Event& event) {
  ++events_;
  std::shared_ptr<const serf::Event> shared;
  for (const auto& [filter, command] : scripts_) {
    if (!filter.matches(event)) continue;
    if (!shared) shared = std::make_shared<serf::Event>(event);
    enqueue({command, shared, events_, std::chrono::steady_clock::now()});
  }
}

void Scripts::on_service_changes(const std::vector<ServiceChange>& changes) {
  ++events_;
  for (const ServiceChange& change : changes) {
    for (const auto& [filter, command] : scripts_) {
      if (filter.matches_service(change.name))
        enqueue({command, nullptr, events_, std::chrono::steady_clock::now(), {change}});
    }
  }
  start_ready();
}

void Scripts::enqueue(ScriptJob job) {
  const std::string command = job.command;
  if (queue_.push(std::move(job)) || dropped_[command]++ > 0) return;
  log_.error(fmt::format("agent: Script '{}' is {} events behind, dropping new ones", command,
                         ScriptQueue::events_max));
}

void Scripts::reap() {
  for (const Active& active : active_) {
    if (const auto took = active.run->reap()) hooks_.ran(active.run->job().command, *took);
  }
  advance();
}

void Scripts::abandon() {
  while (const auto event = membership_.pop()) enqueue(*event);  // so that they are counted
  for (Active& active : std::exchange(active_, {})) {
    if (active.run->state() != ScriptRun::State::running) conclude(active);
  }
  for (const auto& [command, count] : queue_.clear()) {
    log_.warn(fmt::format("agent: Script '{}' killed with {} events unfinished", command, count));
  }
}

std::optional<ScriptJob> Scripts::next_job() {
  while (queue_.has_room_for_membership()) {
    const auto event = membership_.pop();
    if (!event) break;
    enqueue(*event);
  }
  return queue_.start_next();
}

void Scripts::start_ready() {
  while (auto job = next_job()) {
    if (is_expired_query(*job)) {
      log_.warn(
          fmt::format("agent: Script '{}' skipped a query whose timeout had passed", job->command));
      queue_.finish(job->command);
      continue;
    }
    Active active{std::make_shared<ScriptRun>(io_, log_, *std::move(job), [this] { advance(); })};
    active.run->start(hooks_.self(), timeout_);
    if (const auto& event = active.run->job().event) hooks_.started(*event);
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
  if (const auto dropped = dropped_.extract(command)) {
    log_.error(fmt::format("agent: Script '{}' missed {} events", command, dropped.mapped()));
  }
}

}  // namespace gossipod::app::agent
