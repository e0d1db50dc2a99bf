// View: whether the agent has joined its cluster, and whether its member list is reliable.
#pragma once

#include <cstdint>
#include <functional>

namespace gossipod::app::agent {

struct View {
  bool joined = false;
  bool awaits_seed = false;  // it has seeds, and has yet to reach one
  bool name_in_use = false;  // at another address
  // It expects other hosts but reaches none. Clients then get errors, because they keep their last
  // list on an error but accept an empty one. The released interfaces call this "blind".
  bool isolated = false;
  // It may lack healthy members, so negative answers become errors. This is true while it is
  // isolated, and also if it is cut off from fewer than three hosts, which may really have failed.
  bool incomplete = false;
  bool alone = false;     // it reaches no other host, even after blind_max
  bool in_doubt = false;  // it is finding out whether it is isolated

  friend bool operator==(const View&, const View&) = default;
};
using ViewListener = std::function<void(const View&)>;

enum class JoinProgress : std::uint8_t {
  start_join_done,
  seeds_settled,  // a seed has responded, or every seed is this agent itself
};

}  // namespace gossipod::app::agent
