// Directory: the members as the outlets tell of them. It is their own copy, so that no request
// waits for the protocol.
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
#include <optional>
#include <string>
#include <string_view>

namespace gossipod::app::agent {

using WallTime = std::chrono::system_clock::time_point;

struct MemberRecord : Member {
  bool leaving = false;
  WallTime since{};  // in this state
  std::string by{};
  std::string accuser{};
  Cause cause = Cause::unknown;
  std::uint32_t confirmations = 0;
  // Of one that is gone: the monitor forgets it long before we do.
  std::shared_ptr<const MemberStats> last_probes{};

  [[nodiscard]] bool lives() const {
    return state == MemberState::alive || state == MemberState::suspect;
  }
  // A suspect is served, or addresses would flap.
  [[nodiscard]] bool is_served() const { return lives() && !leaving; }
  [[nodiscard]] serf::Tags tags() const { return serf::tags_of(metadata); }
};

class Directory {
 public:
  using Members = std::map<std::string, MemberRecord, std::less<>>;

  void put(MemberRecord member);
  void erase(std::string_view name);

  // The dead and those who left too. A record stays at its address until it is erased.
  [[nodiscard]] const Members& members() const { return members_; }
  [[nodiscard]] const MemberRecord* find(std::string_view name) const;
  [[nodiscard]] std::size_t count(MemberState state) const {
    return counts_[static_cast<std::size_t>(state)];
  }
  [[nodiscard]] std::size_t living() const {
    return count(MemberState::alive) + count(MemberState::suspect);
  }
  // Grows with each change.
  [[nodiscard]] std::uint64_t epoch() const { return epoch_; }
  // Grows when who is served changes, or the address or tags of one of those.
  [[nodiscard]] std::uint64_t served_epoch() const { return served_epoch_; }

  // We hear nobody, so the members are not to be believed.
  [[nodiscard]] bool blind() const { return blind_; }
  void set_blind(bool blind) { blind_ = blind; }

 private:
  Members members_;
  std::array<std::size_t, 4> counts_{};
  std::uint64_t epoch_ = 1;
  std::uint64_t served_epoch_ = 1;
  bool blind_ = false;
};

// Digits only, from 1 to 65535.
[[nodiscard]] std::optional<std::uint16_t> parse_port(std::string_view text);

}  // namespace gossipod::app::agent
