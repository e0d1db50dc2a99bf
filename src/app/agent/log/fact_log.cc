#include "app/agent/log/fact_log.h"

#include <asio/post.hpp>

#include <format>

#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

constexpr std::size_t pending_max = 1 << 16;  // a join logs all members at once

std::string member_message(const Fact& fact) {
  const std::string_view event = fact.text("event");
  const std::string_view what = event.substr(event.find('-') + 1);
  const bool forced = fact.number("forced") == 1;
  const bool with_ip = forced || (what != "update" && what != "reap");
  return std::format("serf: EventMember{}{}{}: {}{}", upper_case(what.substr(0, 1)), what.substr(1),
                     forced ? " (forced)" : "", fact.text("member"),
                     with_ip ? std::format(" {}", fact.text("ip")) : "");
}

bool is_from_serf(Fact::Id id) { return std::string_view{to_string(id)}.starts_with("serf_"); }

std::string record_message(const Fact& fact) {
  if (fact.id == Fact::Id::serf_member) return member_message(fact);
  if (fact.id == Fact::Id::serf_rejoined) {
    if (fact.level != Fact::Level::info) return "serf: Failed to re-join any previously known node";
    return std::format("serf: Re-joined to previously known node: {}: {}", fact.text("member"),
                       fact.text("address"));
  }
  if (fact.id == Fact::Id::name_in_use) {
    return std::format(
        "agent: The name '{}' is in use at {}. If that member has stopped, this agent joins once "
        "the cluster has declared it dead",
        fact.text("member"), fact.text("address"));
  }
  if (fact.id == Fact::Id::name_released)
    return std::format("agent: The cluster has accepted the name '{}'", fact.text("member"));
  std::string text = to_string(fact);
  text.erase(0, text.find(' ') + 1);  // the level
  return (is_from_serf(fact.id) ? "serf: " : "memberlist: ") + text;
}

Log::Level record_level(const Fact& fact) {
  switch (fact.id) {
    case Fact::Id::started:  // the agent logs these itself
    case Fact::Id::stopped:
    case Fact::Id::joined:
    case Fact::Id::updated:
    case Fact::Id::member_left:
      return Log::Level::debug;
    case Fact::Id::probe_answered:  // meant for programs, not for operators
    case Fact::Id::state_changed:
    case Fact::Id::serf_status:
      return Log::Level::trace;
    default:
      return static_cast<Log::Level>(fact.level);
  }
}

}  // namespace

void FactLog::on_log_record(const Fact& fact) noexcept {
  if (!trace_ && record_level(fact) == Log::Level::trace) return;
  if (pending_ >= pending_max) {
    ++dropped_;
    return;
  }
  ++pending_;
  asio::post(io_, [this, id = fact.id, level = record_level(fact), message = record_message(fact)] {
    --pending_;
    log_.write(level, message);
    if (listener_) listener_(id, message);
    if (const std::size_t dropped = dropped_.exchange(0))
      log_.warn(std::format("agent: {} lines were dropped", dropped));
  });
}

}  // namespace gossipod::app::agent
