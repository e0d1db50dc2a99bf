// gossipod_members: a cursor over a snapshot.
#pragma once

#include <gossipod/c.h>
#include <gossipod/members.h>

#include <utility>

#include "capi/views.h"

struct gossipod_members {
  gossipod_members(gossipod::Members snapshot, bool everyone)
      : all{std::move(snapshot)},
        next{everyone ? all.everyone().begin() : all.begin()},
        end{all.end()} {}
  gossipod_members(const gossipod_members&) = delete;
  gossipod_members& operator=(const gossipod_members&) = delete;

  const gossipod::Members all;
  gossipod::Members::Iterator next;
  const gossipod::Members::Iterator end;
  gossipod::capi::MemberView shown;
};
