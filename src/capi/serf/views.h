// C structs that point into Serf's members and events.
#pragma once

#include <gossipod/c.h>
#include <gossipod/serf/types.h>

#include <list>
#include <optional>
#include <string>
#include <vector>

#include "capi/state_views.h"

namespace gossipod::capi {

// Points into this object and into the source member.
struct SerfMemberView : gossipod_serf_member {
  explicit SerfMemberView(const serf::Member& member);
  SerfMemberView(const SerfMemberView&) = delete;
  SerfMemberView& operator=(const SerfMemberView&) = delete;

 private:
  std::string address_;
  std::vector<gossipod_tag> tags_;
};

// Points into this object and into the source event.
struct SerfEventView : gossipod_serf_event {
  using Source = serf::Event;
  using Struct = gossipod_serf_event;

  explicit SerfEventView(const serf::Event& event);
  SerfEventView(const SerfEventView&) = delete;
  SerfEventView& operator=(const SerfEventView&) = delete;

 private:
  std::list<SerfMemberView> views_;  // unlike a deque, it allocates nothing while empty
  std::vector<const gossipod_serf_member*> pointers_;
  std::optional<StateChangeView> change_;
};

}  // namespace gossipod::capi
