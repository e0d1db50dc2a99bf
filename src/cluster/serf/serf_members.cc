#include <gossipod/limits.h>
#include <gossipod/serf_members.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/members/members_builder.h"
#include "serf/messages.h"

namespace gossipod::serf {
namespace {

// The metadata from which these tags were decoded.
std::string original_metadata(const Member& member) {
  constexpr std::uint8_t role_only = 2;
  if (member.versions.delegate_current != role_only) {
    if (auto encoded = encode_tags(member.tags, Options{}.protocol)) return *std::move(encoded);
  }
  return encode_tags(member.tags, role_only).value_or(std::string{});
}

MemberState state_of(Status status) {
  if (status == Status::alive) return MemberState::alive;
  return status == Status::failed ? MemberState::dead : MemberState::left;
}

// Presents a list to MembersBuilder as a node whose pages have all changed.
class MemberList {
 public:
  MemberList(std::span<const Member> members, swim::IdentityPool& pool) {
    for (const Member& member : members) {
      if (member.name.size() > limits::name_bytes_max) continue;
      const std::string metadata = original_metadata(member);
      rows_.push_back({pool.intern({.name = member.name,
                                    .address = member.endpoint.address(),
                                    .port = member.endpoint.port,
                                    .metadata = as_bytes(metadata),
                                    .versions = member.versions}),
                       state_of(member.status)});
    }
  }

  [[nodiscard]] std::size_t slots() const { return rows_.size(); }
  std::optional<std::size_t> poll_changed_page() {
    if (next_page_ * Members::page_entries >= rows_.size()) return std::nullopt;
    return next_page_++;
  }
  [[nodiscard]] swim::MemberView member(MemberIndex index) const {
    swim::MemberView view{};
    view.identity = rows_[index.value()].identity.get();
    view.state = rows_[index.value()].state;
    return view;
  }

 private:
  struct Row {
    swim::IdentityRef identity;
    MemberState state;
  };
  std::vector<Row> rows_;
  std::size_t next_page_ = 0;
};

}  // namespace

Members members_of(std::span<const Member> members) {
  const auto pool = std::make_shared<swim::IdentityPool>(0);
  MemberList list{members, *pool};
  MembersBuilder builder{pool};
  builder.update(list);
  return builder.current();
}

}  // namespace gossipod::serf
