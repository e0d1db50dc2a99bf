#include "app/node/people_lines.h"

#include <gossipod/metrics.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <format>
#include <utility>

#include "app/text/text.h"
#include "base/key_text.h"

namespace gossipod::app {
namespace {

using enum Colour;

// Of columns; what is longer shifts the rest of its line.
constexpr std::size_t name_width = 16;
constexpr std::size_t address_width = 21;  // 255.255.255.255:65535
constexpr std::size_t words_width = 17;    // BROADCAST SUSPECT

std::string painted(std::string_view text, Colour colour, bool coloured) {
  return coloured ? std::format("\x1b[{}m{}\x1b[0m", std::to_underlying(colour), text)
                  : std::string{text};
}

Colour colour_of(MemberState state) {
  switch (state) {
    case MemberState::alive:
      return good;
    case MemberState::suspect:
      return doubtful;
    case MemberState::dead:
      return bad;
    case MemberState::left:
      return calm;
  }
  return calm;
}

Colour colour_of(Event::Kind kind) {
  switch (kind) {
    case Event::Kind::join:
    case Event::Kind::alive:
    case Event::Kind::reconnected:
      return good;
    case Event::Kind::dead:
    case Event::Kind::isolated:
    case Event::Kind::missed:
      return bad;
    case Event::Kind::suspect:
    case Event::Kind::refuted:
    case Event::Kind::conflict:
      return doubtful;
    case Event::Kind::leave:
    case Event::Kind::update:
    case Event::Kind::state_changed:
    case Event::Kind::message:
      return calm;
  }
  return calm;
}

std::string padded(std::string_view text, std::size_t width, bool to_the_right = false) {
  const std::string blanks(width - std::min(width, width_of(text)), ' ');
  return to_the_right ? blanks + std::string{text} : std::string{text} + blanks;
}

std::string shown_metadata(const std::string& metadata) {
  return metadata.empty() ? "" : std::format("  \"{}\"", escaped(metadata));
}

std::string shown_message(const Event& event) {
  const std::string from = to_string(event.from);
  if (event.data.size() > shown_message_bytes) {
    return std::format("from {}: {} bytes, fnv1a {}", from, event.data.size(), digest(event.data));
  }
  return std::format("from {}: {}", from, escaped(event.data));
}

std::string shown_entry(const StateEntry& entry) {
  if (entry.value.size() <= shown_message_bytes)
    return std::format("{} = \"{}\"", escaped(entry.key), escaped(entry.value));
  return std::format("{} = {} bytes, fnv1a {}", escaped(entry.key), entry.value.size(),
                     digest(entry.value));
}

std::vector<std::string> shown_changes(const StateChanged& change) {
  std::vector<std::string> lines;
  if (change.after &&
      (!change.before || change.before->stamp().generation != change.after->stamp().generation))
    lines.emplace_back("start");
  for (const StateDifference& each : change.differences()) {
    lines.push_back(each.after ? "set " + shown_entry({each.key, *each.after})
                               : "delete " + escaped(each.key));
  }
  if (!change.after) lines.emplace_back("end");
  return lines;
}

class PeopleLines final : public Presenter {
 public:
  explicit PeopleLines(bool coloured) : coloured_{coloured} {}

  [[nodiscard]] std::string ready(const Member& self) const override {
    return news("ready", good, std::format("{}  {}", escaped(self.name), to_string(self.endpoint)));
  }

  [[nodiscard]] std::string gathered(std::size_t members) const override {
    return news("gathered", good, std::format("ready at {} members", members));
  }

  [[nodiscard]] std::string event(const Event& event) const override {
    const std::string who = std::format("{}  {}", padded(escaped(event.member.name), name_width),
                                        padded(to_string(event.member.endpoint), address_width));
    const std::string by =
        event.by.empty() ? "" : std::format("  reported by {}", escaped(event.by));
    std::string rest;
    switch (event.kind) {
      case Event::Kind::message:
        rest = shown_message(event);
        break;
      case Event::Kind::state_changed:
        for (const std::string& line : shown_changes(event.state))
          rest +=
              news("state", calm, padded(escaped(event.state.member), name_width) + "  " + line);
        return rest;
      case Event::Kind::refuted:
        rest = std::format("this node is alive, incarnation {}{}", event.member.incarnation.value(),
                           by);
        break;
      case Event::Kind::conflict:
        rest = std::format("{}  also claimed by {}", who, to_string(event.other));
        break;
      case Event::Kind::isolated:
        rest = "no other member responds: this node is partitioned, or all others have failed";
        break;
      case Event::Kind::reconnected:
        rest = "this node is no longer isolated";
        break;
      case Event::Kind::missed:
        rest = event.from == Endpoint{}
                   ? std::format("{} messages: the event queue was full", event.missed)
                   : std::format("{} messages from {}", event.missed, to_string(event.from));
        break;
      default:
        rest = who + shown_metadata(event.member.metadata) + by;
        rest.erase(rest.find_last_not_of(' ') + 1);
        break;
    }
    return news(to_string(event.kind), colour_of(event.kind), rest);
  }

  [[nodiscard]] std::string joined(const Result<JoinReport>& report) const override {
    if (!report) return problem("join", report.error());
    std::string text =
        news("joined", good,
             std::format("{} of {} seeds responded", report->contacted(), report->seeds.size()));
    for (const JoinReport::Seed& seed : report->seeds) {
      if (seed.error) text += problem(escaped(seed.address), *seed.error);
    }
    return text;
  }

  [[nodiscard]] std::string members(std::span<const Member> members) const override {
    return members_table(members, coloured_);
  }

  [[nodiscard]] std::string sent(const Result<void>& result) const override {
    return result ? news("sent", calm, "") : problem("send", result.error());
  }

  [[nodiscard]] std::string pinged(std::string_view node,
                                   const Result<Duration>& round_trip) const override {
    if (!round_trip) return problem("ping", round_trip.error());
    const std::chrono::duration<double, std::milli> ms = *round_trip;
    return news("pinged", good, std::format("{}  {:.3f} ms", escaped(node), ms.count()));
  }

  [[nodiscard]] std::string left(const Result<void>& result) const override {
    return result ? news("left", calm, "the cluster has been notified")
                  : problem("leave", result.error());
  }

  [[nodiscard]] std::string stats(const Stats& stats) const override {
    std::string text = std::format(
        "health score {} (0 is healthy), {} queued broadcasts, {} TCP connections, I/O backend {}\n"
        "members: {} alive, {} suspect, {} dead, {} left\n",
        stats.health_score, stats.queue_length, stats.streams_open, stats.body, stats.members_alive,
        stats.members_suspect, stats.members_dead, stats.members_left);
    if (stats.isolated != 0) text += "isolated: no other member responds\n";
    for_each_metric(stats, [&](const Metric& metric) {
      if (metric.kind != Metric::Kind::counter || metric.value == 0) return;
      text += std::format("{:<26} {:>12}\n", metric.name, metric.value);
    });
    return text;
  }

  [[nodiscard]] std::string keys(std::span<const std::vector<std::uint8_t>> keys) const override {
    if (keys.empty()) return "no keys: encryption is disabled\n";
    std::string text;
    for (const auto& key : keys) {
      text += std::format("{}{}\n", to_base64(key), text.empty() ? "  (primary)" : "");
    }
    return text;
  }

  [[nodiscard]] std::string removed(std::string_view node,
                                    const Result<void>& result) const override {
    return result ? news("removed", calm, escaped(node)) : problem("remove", result.error());
  }

  [[nodiscard]] std::string state(std::string_view node, const State& state) const override {
    std::string text = std::format("{}: version {}, {} keys, {} bytes\n", escaped(node),
                                   state.stamp().version, state.size(), state.bytes());
    for (const StateEntry entry : state) text += shown_entry(entry) + "\n";
    return text;
  }

  [[nodiscard]] std::string trace(const Fact& fact) const override {
    std::string_view message;
    std::string_view peer;
    std::string_view about;
    std::string rest;
    for (const auto& [name, value] : fact.fields) {
      if (const auto* text = std::get_if<std::string_view>(&value)) {
        (name == "message" ? message : name == "peer" ? peer : about) = *text;
      } else if (const auto* number = std::get_if<std::uint64_t>(&value)) {
        if (name != "piggyback") {
          rest += std::format("  {} {}", name, *number);
        } else if (*number != 0) {
          rest += "  piggyback";
        }
      }
    }
    if (!about.empty()) rest = "  " + padded(escaped(about), name_width) + rest;
    return news(
        fact.id == Fact::Id::message_sent ? "sent to" : "got from", calm,
        std::format("{}  {}{}", padded(peer, address_width), padded(message, words_width), rest));
  }

  [[nodiscard]] std::string failed(std::string_view command, std::string_view why) const override {
    return news("error", bad, std::format("{}: {}", escaped(command), escaped(why)));
  }

 private:
  [[nodiscard]] std::string news(std::string_view kind, Colour colour,
                                 std::string_view rest) const {
    const auto now = std::chrono::system_clock::now();
    const auto second = std::chrono::floor<std::chrono::seconds>(now);
    const auto fraction = std::chrono::duration_cast<std::chrono::milliseconds>(now - second);
    return std::format(
        "{}.{:03}  {}  {}\n", local_time("%H:%M:%S", std::chrono::system_clock::to_time_t(second)),
        fraction.count(), painted(std::format("{:<8}", kind), colour, coloured_), rest);
  }

  [[nodiscard]] std::string problem(std::string_view what, const Error& error) const {
    return news("error", bad, std::format("{}: {}", what, escaped(to_string(error))));
  }

  bool coloured_;
};

}  // namespace

std::string members_table(std::span<const Member> members, bool coloured) {
  using Row = std::array<std::string, 5>;
  std::vector<Row> rows{{"NAME", "ADDRESS", "STATE", "INCARNATION", "METADATA"}};
  for (const Member& member : members) {
    rows.push_back({escaped(member.name), to_string(member.endpoint), to_string(member.state),
                    std::format("{}", member.incarnation.value()), escaped(member.metadata)});
  }
  std::array<std::size_t, 5> widths{};
  for (const Row& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], width_of(row[i]));
  }
  std::string table;
  for (std::size_t r = 0; r < rows.size(); ++r) {
    const Row& row = rows[r];
    // Padded first: the codes of a colour have no width.
    std::string state = padded(row[2], widths[2]);
    if (r > 0) state = painted(state, colour_of(members[r - 1].state), coloured);
    std::string text =
        std::format("{}  {}  {}  {}  {}", padded(row[0], widths[0]), padded(row[1], widths[1]),
                    state, padded(row[3], widths[3], true), row[4]);
    text.erase(text.find_last_not_of(' ') + 1);
    table += text + "\n";
  }
  return table;
}

std::unique_ptr<Presenter> make_people_lines(bool coloured) {
  return std::make_unique<PeopleLines>(coloured);
}

}  // namespace gossipod::app
