#include "app/client/recipients.h"

#include <gossipod/serf/pattern.h>

#include <algorithm>
#include <map>

namespace gossipod::app::client {
namespace {

// Matches as members do, for which a missing tag is empty.
class TagFilters {
 public:
  explicit TagFilters(const serf::Tags& expressions) {
    for (const auto& [tag, expression] : expressions)
      patterns_.emplace(tag, serf::Pattern::compile(expression).value());
  }

  [[nodiscard]] bool match(const serf::Tags& tags) const {
    return std::ranges::all_of(patterns_, [&](const auto& filter) {
      const auto tag = tags.find(filter.first);
      return filter.second.found_in(tag == tags.end() ? "" : tag->second);
    });
  }

 private:
  std::map<std::string, serf::Pattern> patterns_;
};

bool names_members(const rpc::QueryRequest& query) { return query.nodes && !query.nodes->empty(); }

}  // namespace

std::set<std::string> expected_recipients(const rpc::QueryRequest& query,
                                          const std::vector<rpc::MemberRecord>& members) {
  const TagFilters filters{query.tags.value_or(serf::Tags{})};
  std::set<std::string> names;
  if (query.nodes) names.insert(query.nodes->begin(), query.nodes->end());
  for (const rpc::MemberRecord& member : members) {
    const bool alive = member.status == "alive";
    if (!filters.match(member.tags) || (alive && !query.acks)) {
      names.erase(member.name);
    } else if (alive && !names_members(query)) {
      names.insert(member.name);
    }
  }
  return names;
}

void remove_former_recipients(std::set<std::string>& names, const rpc::QueryRequest& query,
                              const std::vector<rpc::MemberRecord>& members) {
  const TagFilters filters{query.tags.value_or(serf::Tags{})};
  for (const rpc::MemberRecord& member : members) {
    const bool left = member.status == "left" || member.status == "leaving";
    if ((left && !names_members(query)) || !filters.match(member.tags)) names.erase(member.name);
  }
}

}  // namespace gossipod::app::client
