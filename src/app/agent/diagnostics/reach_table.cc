#include "app/agent/diagnostics/reach_table.h"

#include <algorithm>
#include <format>
#include <map>
#include <numeric>
#include <ranges>

#include "app/agent/diagnostics/explanation.h"

namespace gossipod::app::agent {
namespace {

constexpr std::chrono::microseconds cell_unit{20};

// Reports each broken link once, in the most general finding that covers it.
class Findings {
 public:
  explicit Findings(const ReachTable& table) : members_{table.members}, all_(members_.size()) {
    std::ranges::iota(all_, 0);
  }

  struct Count {
    std::size_t reached = 0, broken = 0;
    [[nodiscard]] bool all_broken() const { return reached == 0 && broken > 0; }
  };
  [[nodiscard]] Count total() const { return count(all_, all_); }

  std::vector<std::string> of_broken_links() && {
    std::map<std::string, std::map<std::string, Group>> by_tag;
    for (const std::size_t member : all_) {
      for (const auto& [tag, value] : members_[member].tags) by_tag[tag][value].push_back(member);
    }
    const Group unreached = find_isolated_members();
    for (const auto& [tag, groups] : by_tag) {
      find_partition(tag, groups);
      // In a full partition, no rows arrive from the other side.
      for (const auto& [value, group] : groups) {
        if (group.size() > 1 && group == unreached && group != all_)
          sentences_.push_back(std::format("{} {} is down or partitioned", tag, value));
      }
    }
    for (const std::size_t member : all_) find_single_links(member);
    return std::move(sentences_);
  }

 private:
  using Group = std::vector<std::size_t>;

  [[nodiscard]] Count count(const Group& from, const Group& to) const {
    Count found;
    for (const std::size_t a : from) {
      if (members_[a].row.empty()) continue;
      for (const std::size_t b : to) {
        const std::uint16_t cell = members_[a].row[b];
        if (a != b && cell != not_tried) ++(cell == not_reached ? found.broken : found.reached);
      }
    }
    return found;
  }

  void mark_reported(const Group& from, const Group& to) {
    for (const std::size_t a : from) {
      for (const std::size_t b : to) {
        if (!members_[a].row.empty()) members_[a].row[b] = not_tried;
      }
    }
  }

  // Returns the members that no other member can reach.
  Group find_isolated_members() {
    Group unreached, unreaching;
    for (const std::size_t member : all_) {
      if (count(all_, {member}).all_broken()) unreached.push_back(member);
    }
    mark_reported(all_, unreached);
    for (const std::size_t member : all_) {
      if (count({member}, all_).all_broken()) unreaching.push_back(member);
    }
    mark_reported(unreaching, all_);
    report(unreached, "is unreachable", "are unreachable");
    report(unreaching, "cannot reach any member", "cannot reach any member");
    return unreached;
  }

  void find_partition(const std::string& tag, const std::map<std::string, Group>& groups) {
    for (auto a = groups.begin(); a != groups.end(); ++a) {
      for (auto b = std::next(a); b != groups.end(); ++b) {
        if (a->second.size() < 2 || b->second.size() < 2) continue;
        const Count there = count(a->second, b->second), back = count(b->second, a->second);
        if (there.reached + back.reached > 0 || there.broken + back.broken < 2) continue;
        sentences_.push_back(
            std::format("{0} {1} and {0} {2} are partitioned", tag, a->first, b->first));
        mark_reported(a->second, b->second);
        mark_reported(b->second, a->second);
      }
    }
  }

  void find_single_links(std::size_t from) {
    Group both_ways, one_way, untested_back;
    for (const std::size_t to : all_) {
      if (count({from}, {to}).broken == 0) continue;
      const Count back = count({to}, {from});
      (back.broken > 0 ? both_ways : back.reached > 0 ? one_way : untested_back).push_back(to);
    }
    mark_reported(both_ways, {from});
    const std::string& name = members_[from].name;
    if (both_ways.size() == 1) {
      sentences_.push_back(
          std::format("{} and {} cannot reach each other", name, names(both_ways)));
    } else if (!both_ways.empty()) {
      sentences_.push_back(std::format("{} is partitioned from {}", name, names(both_ways)));
    }
    const std::string but = name + ", but the reverse direction fails";
    report(one_way, "can reach " + but, "can reach " + but);
    report(untested_back, "is unreachable from " + name, "are unreachable from " + name);
  }

  [[nodiscard]] std::string names(const Group& group) const {
    std::vector<std::string> found;
    for (const std::size_t member : group) found.push_back(members_[member].name);
    return listed(found);
  }

  void report(const Group& group, const std::string& singular, const std::string& plural) {
    if (group.empty()) return;
    sentences_.push_back(names(group) + " " + (group.size() == 1 ? singular : plural));
  }

  std::vector<ReachTable::Entry> members_;
  Group all_;
  std::vector<std::string> sentences_;
};

}  // namespace

std::uint16_t reach_cell(Duration round_trip) {
  return static_cast<std::uint16_t>(
      std::clamp<Duration::rep>(round_trip / cell_unit, not_reached + 1, not_tried - 1));
}

std::string encode_row(const ReachRow& row) {
  std::string bytes;
  for (const std::uint16_t cell : row) {
    bytes += static_cast<char>(cell >> 8U);
    bytes += static_cast<char>(cell & 0xFFU);
  }
  return bytes;
}

std::optional<ReachRow> decode_row(std::string_view bytes, std::size_t cells) {
  if (bytes.size() != 2 * cells) return std::nullopt;
  ReachRow row;
  for (Bytes rest = as_bytes(bytes); !rest.empty(); rest = rest.subspan(2))
    row.push_back(static_cast<std::uint16_t>(rest[0] * 256 + rest[1]));
  return row;
}

void ReachTable::shorten() {
  const bool most_answer =
      2 * std::ranges::count(members, true, &Entry::should_answer) > std::ssize(members);
  const auto last =
      std::ranges::find(members.rbegin(), members.rend(), most_answer, &Entry::should_answer);
  members.erase(std::prev(last.base()));
}

bool ReachTable::complete() const {
  return std::ranges::none_of(members,
                              [](auto& one) { return one.should_answer && one.row.empty(); });
}

bool ReachTable::ok() const {
  const auto links = Findings{*this}.total();
  return complete() && links.broken == 0 && links.reached > 0;
}

std::vector<std::string> ReachTable::names() const {
  return {std::from_range, std::views::transform(members, &Entry::name)};
}

std::vector<std::string> ReachTable::findings() const {
  const auto links = Findings{*this}.total();
  std::vector<std::string> sentences = Findings{*this}.of_broken_links();
  std::vector<std::string> silent;
  for (const Entry& member : members) {
    if (member.should_answer && member.row.empty()) silent.push_back(member.name);
  }
  if (!silent.empty()) {
    sentences.push_back(listed(silent) + " did not respond to the test");
  } else if (links.reached + links.broken == 0) {
    sentences.emplace_back(
        "Nothing was tested: a test needs two members, including a gossipod agent with http_addr");
  }
  if (links.broken == 0 && links.reached > 0)
    sentences.push_back(std::format("No broken links ({} tested)", links.reached));
  return sentences;
}

Json reach_json(const ReachTable::Entry& member) {
  Json json;
  json["from"] = member.name;
  for (const std::uint16_t cell : member.row)
    json["us"].push_back(cell == not_tried ? Json() : Json(cell * cell_unit.count()));
  return json;
}

Json reach_json(const ReachTable& table) {
  Json json;
  json["members"] = table.names();
  json["rows"] = Json::array();
  json["silent"] = Json::array();
  json["not_asked"] = Json::array();
  for (const ReachTable::Entry& member : table.members) {
    member.row.empty() ? json["silent"].push_back(member.name)
                       : json["rows"].push_back(reach_json(member));
    if (member.row.empty() && !member.tags.contains(version_tag))
      json["not_asked"].push_back(member.name);
  }
  json["findings"] = table.findings();
  json["ok"] = table.ok();
  return json;
}

}  // namespace gossipod::app::agent
