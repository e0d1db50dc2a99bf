// Directory: the member list that service discovery serves. It is a separate copy, so that requests
// never wait for the protocol thread.
#pragma once

#include <gossipod/cause.h>
#include <gossipod/member.h>
#include <gossipod/member_monitor.h>
#include <gossipod/serf/types.h>

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "app/agent/view/view.h"
#include "app/services/service_tag.h"

namespace gossipod::app::agent {

using WallTime = std::chrono::system_clock::time_point;

struct MemberRecord : Member {
  bool leaving = false;
  bool from_snapshot = false;  // it has not responded since the agent started
  WallTime since{};            // when it entered this state
  std::string by{};
  std::string accuser{};
  Cause cause = Cause::unknown;
  std::uint32_t confirmations = 0;
  // Set for dead and departed members, which the monitor drops long before the directory does.
  std::shared_ptr<const MemberStats> last_probes{};

  [[nodiscard]] bool is_live() const {
    return state == MemberState::alive || state == MemberState::suspect;
  }
  // Suspects are served, so that addresses do not flap.
  [[nodiscard]] bool is_served() const { return is_live() && !leaving; }
  [[nodiscard]] serf::Tags tags() const { return serf::tags_of(metadata); }
};

class Directory {
 public:
  using Members = std::map<std::string, MemberRecord, std::less<>>;

  void put(MemberRecord member);
  void erase(std::string_view name);

  // Includes dead and departed members. References stay valid until the record is erased.
  [[nodiscard]] const Members& members() const { return members_; }
  [[nodiscard]] const MemberRecord* find(std::string_view name) const;
  [[nodiscard]] std::size_t count(MemberState state) const {
    return counts_[static_cast<std::size_t>(state)];
  }
  [[nodiscard]] std::size_t live_count() const {
    return count(MemberState::alive) + count(MemberState::suspect);
  }
  // Increases when the set of served members, or the address or tags of one of them, changes.
  [[nodiscard]] std::uint64_t served_epoch() const { return served_epoch_; }

  [[nodiscard]] const View& view() const { return view_; }
  [[nodiscard]] bool isolated() const { return view_.isolated; }
  [[nodiscard]] bool incomplete() const { return view_.incomplete; }
  void set_view(const View& view) { view_ = view; }

 private:
  Members members_;
  std::array<std::size_t, 4> counts_{};
  std::uint64_t served_epoch_ = 1;
  View view_;
};

}  // namespace gossipod::app::agent
