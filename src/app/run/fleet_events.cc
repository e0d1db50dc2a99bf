#include "app/run/fleet_events.h"

#include "app/text/event_json.h"

namespace gossipod::app {

void FleetEvents::on_event(const Event& event) {
  if (!context_.is_verbose()) return;
  // The metadata is MessagePack, so show the tags instead.
  const serf::Tags tags =
      event.member.metadata.empty() ? serf::Tags{} : serf::tags_of(event.member.metadata);
  Event shown = event;
  shown.member.metadata = tags_text(tags);
  if (!context_.options.node.json) {
    context_.output.write(context_.presenter.event(shown));
    return;
  }
  Json json = event_json(shown);
  if (json.contains("addr")) json["tags"] = tags;
  context_.output.write(json_line(json));
}

void FleetEvents::on_event(const serf::Event& event) {
  if (observer_) observer_(event);
  if (event.kind == serf::Event::Kind::name_lost) {
    context_.output.write(context_.presenter.failed(
        "name",
        "another member has this name, so the service is not advertised; choose another --name"));
  } else if (event.kind == serf::Event::Kind::user && context_.options.node.json) {
    context_.output.write(json_line(user_event_json(event)));
  }
}

}  // namespace gossipod::app
