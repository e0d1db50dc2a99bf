// A snapshot of hand-made members.
#pragma once

#include <gossipod/members.h>
#include <gossipod/swim/node.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cluster/members/members_builder.h"
#include "unit/cluster/people.h"

namespace gossipod::test {

struct Person {
  std::string name;
  std::string metadata = {};
  MemberState state = MemberState::alive;
};

// Keeps the given order. The result does not refer to `persons`.
inline Members snapshot(const std::vector<Person>& persons) {
  struct Table {  // the part of a node that MembersBuilder uses
    std::optional<std::size_t> poll_changed_page() {
      const std::size_t pages = (rows.size() + Members::page_entries - 1) / Members::page_entries;
      if (next_page == pages) return std::nullopt;
      return next_page++;
    }
    [[nodiscard]] std::size_t slots() const { return rows.size(); }
    [[nodiscard]] swim::MemberView member(MemberIndex index) const {
      const auto& [identity, state] = rows[index.value()];
      return {identity.get(), Incarnation{1}, state, {}};
    }
    std::vector<std::pair<swim::IdentityRef, MemberState>> rows;
    std::size_t next_page = 0;
  };
  People people;
  Table table;
  for (const Person& each : persons) {
    table.rows.emplace_back(people.make(each.name, each.metadata), each.state);
  }
  MembersBuilder builder{people.pool};
  builder.update(table);
  return builder.current();
}

}  // namespace gossipod::test
