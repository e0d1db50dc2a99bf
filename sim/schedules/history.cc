#include "history.h"

#include "world.h"

namespace gossipod::sim::schedules {
namespace {

const char* kind_text(Report::Kind kind) {
  switch (kind) {
    case Report::Kind::join:
      return "join";
    case Report::Kind::leave:
      return "leave";
    case Report::Kind::dead:
      return "dead";
    case Report::Kind::suspect:
      return "suspect";
    case Report::Kind::alive:
      return "alive";
    case Report::Kind::refuted:
      return "refuted";
    case Report::Kind::isolated:
      return "isolated";
    case Report::Kind::reconnected:
      return "reconnected";
    default:
      return "other";
  }
}

}  // namespace

std::string Report::text() const {
  std::string text = seconds_text(at) + "  " + World::name_of(by) + ": " + kind_text(kind) + " " +
                     World::name_of(about);
  if (accuser) text += " (from " + World::name_of(*accuser) + ")";
  if (kind == Kind::dead) text += ", last heard " + seconds_text(silence) + " before";
  return text;
}

void View::apply(const Report& report) {
  using Kind = Report::Kind;
  if (report.kind == Kind::isolated) isolated = true;
  if (report.kind == Kind::reconnected) isolated = false;
  if (report.about == report.by) return;
  if (report.kind == Kind::join) live |= only(report.about);
  if (report.kind == Kind::dead || report.kind == Kind::leave) live &= ~only(report.about);
  known |= live;
}

View History::view(const Truth& truth, std::size_t member, Duration time) const {
  const Duration start = truth.started(member, time);
  View view;
  for (const Report& report : reports) {
    if (report.at > time) break;
    if (report.by == member && (start == Duration::zero() || report.at >= start))
      view.apply(report);
  }
  return view;
}

std::string History::timeline() const {
  std::string text;
  for (const Report& report : reports) {
    if (report.at >= Duration::zero()) text += "  " + report.text() + "\n";
  }
  return text + "  " + seconds_text(end) + "  end of the run\n";
}

}  // namespace gossipod::sim::schedules
