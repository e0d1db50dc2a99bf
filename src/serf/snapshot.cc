#include "serf/snapshot.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <array>
#include <utility>

#include "base/key_text.h"
#include "base/text.h"
#include "base/utf8.h"
#include "serf/codec.h"
#include "serf/lamport_clock.h"

namespace gossipod::serf {
namespace {

constexpr std::string_view alive_prefix = "alive: ", gone_prefix = "not-alive: ",
                           failed_prefix = "# failed: ", obsolete_prefix = "coordinate: ";
constexpr std::array<std::string_view, 3> clock_prefixes{
    "clock: ", "event-clock: ", "query-clock: "};
// With the format version. A reader that skips these lines falls back to the clocks.
constexpr std::string_view seen_event_prefix = "# v2 event: ", seen_query_prefix = "# v2 query: ";
constexpr std::string_view tags_prefix = "# v2 tags: ";

bool strip(std::string_view& text, std::string_view start) {
  if (!text.starts_with(start)) return false;
  text.remove_prefix(start.size());
  return true;
}

bool read_member(Snapshot& snapshot, std::string_view text, bool failed) {
  while (text.ends_with(' ') || text.ends_with('\t')) text.remove_suffix(1);
  const std::size_t space = text.rfind(' ');  // names may contain spaces
  if (space == 0 || space > limits::name_bytes_max) return false;
  const auto address = parse_host_port(text.substr(space + 1));
  if (!address || !address->port) return false;
  const auto endpoint = Endpoint::from_ip(address->host, *address->port);
  if (!endpoint) return false;
  const std::string name{text.substr(0, space)};
  snapshot.members[name] = {*endpoint, failed};
  std::erase(snapshot.departed, name);
  return true;
}

bool read_tags(Snapshot& snapshot, std::string_view text) {
  const auto metadata = from_base64(take_until(text, ' '));
  auto member = snapshot.members.find(std::string{text});
  if (member == snapshot.members.end()) member = snapshot.members.find(std::string{trimmed(text)});
  if (metadata && member != snapshot.members.end()) member->second.metadata = as_text(*metadata);
  return metadata.has_value();
}

std::string tags_line(std::string_view name, std::string_view metadata) {
  if (metadata.empty()) return {};
  return std::string{tags_prefix} + to_base64(as_bytes(metadata)) + ' ' + std::string{name} + '\n';
}

bool read_gone(Snapshot& snapshot, std::string_view text) {
  constexpr std::size_t departed_max = 256;
  std::string name{text};
  // Trailing spaces may be part of the name, or may have been added by an editor.
  if (snapshot.members.erase(name) == 0 && snapshot.members.erase(std::string{trimmed(text)}) > 0)
    name = trimmed(text);
  std::erase(snapshot.departed, name);
  snapshot.departed.push_back(std::move(name));
  if (snapshot.departed.size() > departed_max) snapshot.departed.pop_front();
  return true;
}

bool read_time(LamportTime& time, std::string_view text) {
  const auto value = parse_number<LamportTime>(trimmed(text));
  if (value && *value < LamportClock::latest) time = *value;
  return value.has_value();
}

// A time that the lines before it do not list is from Serf or format 1, which have only the clock.
bool read_clock(LamportTime& time, SeenMessages& seen, std::string_view text) {
  if (!read_time(time, text)) return false;
  if (time != seen.latest()) {
    seen = {};
    seen.add_through(time);
  }
  return true;
}

bool read_seen(LamportTime& time, SeenMessages& seen, std::string_view text) {
  const auto ltime = parse_number<LamportTime>(take_until(text, ' '));
  if (!ltime || *ltime >= LamportClock::latest) return false;
  if (const auto mark = parse_number<std::uint32_t>(trimmed(text))) {
    seen.add({*ltime, *mark});
  } else {
    seen.add_through(*ltime);  // "all", and the safe reading of a damaged mark
  }
  time = seen.latest();
  return true;
}

std::string seen_text(Snapshot::Clock clock, const SeenMessages& seen) {
  if (seen.recent().empty()) return {};
  std::string lines = Snapshot::seen_through_line(clock, seen.through());
  for (const MessageKey key : seen.recent()) lines += Snapshot::seen_line(clock, key);
  return lines;
}

std::string seen_line_start(Snapshot::Clock clock, LamportTime ltime) {
  return std::string{clock == Snapshot::Clock::event ? seen_event_prefix : seen_query_prefix} +
         std::to_string(ltime);
}

bool read_line(Snapshot& snapshot, std::string_view line) {
  if (strip(line, alive_prefix)) return read_member(snapshot, line, false);
  if (strip(line, failed_prefix)) return read_member(snapshot, line, true);
  if (strip(line, tags_prefix)) return read_tags(snapshot, line);
  if (strip(line, clock_prefixes[0])) return read_time(snapshot.member_time, line);
  if (strip(line, clock_prefixes[1]))
    return read_clock(snapshot.event_time, snapshot.seen_events, line);
  if (strip(line, clock_prefixes[2]))
    return read_clock(snapshot.query_time, snapshot.seen_queries, line);
  if (strip(line, seen_event_prefix))
    return read_seen(snapshot.event_time, snapshot.seen_events, line);
  if (strip(line, seen_query_prefix))
    return read_seen(snapshot.query_time, snapshot.seen_queries, line);
  if (strip(line, gone_prefix)) return read_gone(snapshot, line);
  if (trimmed(line) != trimmed(Snapshot::leave_line)) return line.starts_with(obsolete_prefix);
  if (snapshot.rejoin_after_leave) return true;
  snapshot.members.clear();
  snapshot.departed.clear();
  return true;
}

bool is_truncated_line(std::string_view tail) {
  const std::array prefixes{alive_prefix,      gone_prefix,         failed_prefix,
                            obsolete_prefix,   clock_prefixes[0],   clock_prefixes[1],
                            clock_prefixes[2], seen_event_prefix,   seen_query_prefix,
                            tags_prefix,       Snapshot::leave_line};
  return std::ranges::any_of(prefixes, [&](std::string_view prefix) {
    return prefix.starts_with(tail.substr(0, prefix.size()));
  });
}

}  // namespace

Snapshot::Replayed Snapshot::replay(std::string_view lines) {
  Replayed replayed;
  const std::size_t all = lines.size();
  take_byte_order_mark(lines);
  std::size_t number = 1;
  const auto skip = [&] {
    if (replayed.skipped++ == 0) replayed.first_skipped = number;
  };
  for (std::size_t end = 0; (end = lines.find_first_of("\r\n")) != std::string_view::npos;
       ++number) {
    std::string_view one = lines.substr(0, end);
    lines.remove_prefix(end + (lines.substr(end).starts_with("\r\n") ? 2 : 1));
    one.remove_prefix(std::min(one.find_first_not_of(" \t"), one.size()));
    if (read_line(*this, one)) {
      ++replayed.understood;
    } else if (!one.empty() && !one.starts_with('#')) {
      skip();
    }
  }
  replayed.bytes = all - lines.size();
  // After a power failure, a file may end in zero bytes.
  replayed.torn =
      !lines.empty() && is_truncated_line(lines.substr(0, lines.find_last_not_of('\0') + 1));
  if (!replayed.torn && !trimmed(lines).empty()) skip();
  return replayed;
}

std::set<std::string> Snapshot::peer_names(const std::string& self) const {
  std::set<std::string> names{departed.begin(), departed.end()};
  for (const auto& [name, known] : members) names.insert(name);
  names.erase(self);
  return names;
}

std::string Snapshot::text() const {
  std::string all;
  for (const std::string& name : departed) all += line(name, {}, Status::left);
  for (const auto& [name, known] : members) {
    all += line(name, known.endpoint, known.failed ? Status::failed : Status::alive);
    all += tags_line(name, known.metadata);
  }
  all += seen_text(Clock::event, seen_events) + seen_text(Clock::query, seen_queries);
  return all + line(Clock::member, member_time) + line(Clock::event, event_time) +
         line(Clock::query, query_time);
}

std::string Snapshot::line(std::string_view name, const Endpoint& at, Status status,
                           const Tags& tags) {
  if (name.empty() || name.find_first_of("\r\n") != std::string_view::npos) return {};
  const std::string place = std::string{name} + ' ' + to_string(at) + '\n' +
                            tags_line(name, tags.empty() ? "" : encode(TagMap{borrow(tags)}));
  if (status == Status::alive) return std::string{alive_prefix} + place;
  std::string gone = std::string{gone_prefix} + std::string{name} + '\n';
  if (status == Status::failed) gone += std::string{failed_prefix} + place;
  return gone;
}

std::string Snapshot::line(Clock clock, LamportTime used) {
  return std::string{clock_prefixes[static_cast<std::size_t>(clock)]} + std::to_string(used) + '\n';
}

std::string Snapshot::seen_line(Clock clock, MessageKey key) {
  return seen_line_start(clock, key.ltime) + ' ' + std::to_string(key.mark) + '\n';
}

std::string Snapshot::seen_through_line(Clock clock, LamportTime ltime) {
  return seen_line_start(clock, ltime) + " all\n";
}

}  // namespace gossipod::serf
