#include "agent/fact_log.h"

#include <fmt/core.h>

#include <asio/post.hpp>
#include <string>

#include "agent/text.h"

namespace gossipod::agent {
namespace {

constexpr std::size_t waiting_facts_max = 1 << 16;  // a join tells of all members in one turn

std::string fact_field(const Fact& fact, std::string_view name) {
  for (const auto& [key, value] : fact.fields) {
    if (key == name) return std::visit([](auto held) { return fmt::format("{}", held); }, value);
  }
  return {};
}

std::string member_message(const Fact& fact) {
  const std::string event = fact_field(fact, "event");
  const std::string what = event.substr(event.find('-') + 1);
  const bool forced = fact_field(fact, "forced") == "1";
  const bool with_ip = forced || (what != "update" && what != "reap");
  return fmt::format("serf: EventMember{}{}{}: {}{}", upper_case(what.substr(0, 1)), what.substr(1),
                     forced ? " (forced)" : "", fact_field(fact, "member"),
                     with_ip ? " " + fact_field(fact, "ip") : "");
}

std::string fact_message(const Fact& fact) {
  if (fact.id == Fact::Id::serf_member) return member_message(fact);
  if (fact.id == Fact::Id::serf_rejoined) {
    if (fact.level != Fact::Level::info) return "serf: Failed to re-join any previously known node";
    return fmt::format("serf: Re-joined to previously known node: {}: {}",
                       fact_field(fact, "member"), fact_field(fact, "address"));
  }
  std::string text = to_string(fact);
  text.erase(0, text.find(' ') + 1);  // the level
  return (text.starts_with("serf_") ? "serf: " : "memberlist: ") + text;
}

Log::Level fact_level(const Fact& fact) {
  switch (fact.id) {
    case Fact::Id::started:  // other lines say these
    case Fact::Id::stopped:
    case Fact::Id::joined:
    case Fact::Id::updated:
    case Fact::Id::member_left:
      return Log::Level::debug;
    default:
      return static_cast<Log::Level>(fact.level);
  }
}

}  // namespace

void FactLog::on_fact(const Fact& fact) noexcept {
  if (waiting_ >= waiting_facts_max) {
    ++lost_;
    return;
  }
  ++waiting_;
  asio::post(io_, [this, level = fact_level(fact), message = fact_message(fact)] {
    --waiting_;
    log_.write(level, message);
    if (const std::size_t lost = lost_.exchange(0))
      log_.warn(fmt::format("agent: {} lines were lost", lost));
  });
}

}  // namespace gossipod::agent
