#include "app/agent/catalog/directory.h"

#include <utility>

namespace gossipod::app::agent {

void Directory::put(MemberRecord member) {
  const auto [place, is_new] = members_.try_emplace(member.name);
  MemberRecord& known = place->second;
  if (!is_new) --counts_[static_cast<std::size_t>(known.state)];
  ++counts_[static_cast<std::size_t>(member.state)];
  if (is_new || known.is_served() != member.is_served() || known.endpoint != member.endpoint ||
      known.metadata != member.metadata)
    ++served_epoch_;
  known = std::move(member);
}

void Directory::erase(std::string_view name) {
  const auto place = members_.find(name);
  if (place == members_.end()) return;
  --counts_[static_cast<std::size_t>(place->second.state)];
  if (place->second.is_served()) ++served_epoch_;
  members_.erase(place);
}

const MemberRecord* Directory::find(std::string_view name) const {
  const auto place = members_.find(name);
  return place == members_.end() ? nullptr : &place->second;
}

}  // namespace gossipod::app::agent
