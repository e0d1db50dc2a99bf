// C structs that point into C++ members and events.
#pragma once

#include <gossipod/c.h>
#include <gossipod/event.h>
#include <gossipod/members.h>

#include <optional>
#include <string>
#include <utility>

#include "base/endpoint_text.h"
#include "capi/state_views.h"

namespace gossipod::capi {

// A gossipod_member that points into this object and into the source member.
class MemberView {
 public:
  MemberView() = default;
  explicit MemberView(const Member& member);
  MemberView(const MemberView&) = delete;
  MemberView& operator=(const MemberView&) = delete;
  void show(const MemberEntry& entry);
  [[nodiscard]] const gossipod_member* get() const { return &member_; }

 private:
  gossipod_member member_{};
  std::string address_;
};

// A gossipod_event that points into this object and into the Event.
struct EventView : gossipod_event {
  using Source = Event;
  using Struct = gossipod_event;

  explicit EventView(const Event& event);
  EventView(const EventView&) = delete;
  EventView& operator=(const EventView&) = delete;

 private:
  std::optional<MemberView> subject_;
  EndpointText from_;
  std::optional<StateChangeView> change_;
};

template <class Source>
struct HeldEvent {
  Source event;
};

// One allocation holds the event and its view. The event is constructed first, because the view
// points to it.
template <class View, class Source = View::Source>
struct Fetched final : HeldEvent<Source>, View {
  explicit Fetched(Source&& fetched) : HeldEvent<Source>{std::move(fetched)}, View{this->event} {}
};

}  // namespace gossipod::capi
