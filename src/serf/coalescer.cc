#include "serf/coalescer.h"

#include <gossipod/limits.h>

#include <algorithm>

namespace gossipod::serf {
namespace {

// True if a member's pending event must be delivered even though a newer one follows.
bool must_precede(const std::pair<Event::Kind, Member>& pending, Event::Kind kind,
                  const Member& member) {
  const auto& [pending_kind, before] = pending;
  if (kind == Event::Kind::member_reap || pending_kind == Event::Kind::member_reap) return true;
  // A handler has to drop the old address and add the new one.
  const bool gone =
      pending_kind == Event::Kind::member_leave || pending_kind == Event::Kind::member_failed;
  return gone && kind == Event::Kind::member_join && before.endpoint != member.endpoint;
}

}  // namespace

bool Coalescer::Window::extend(TimePoint now) {
  if (spans.period <= Duration{0} || spans.quiescent <= Duration{0}) return false;
  if (events++ == 0) opened = now;
  ends = events >= limits::serf_coalesced_max
             ? now
             : std::min(opened + spans.period, now + spans.quiescent);
  return true;
}

bool Coalescer::Window::closes(TimePoint now) {
  if (ends > now) return false;
  *this = {spans};
  return true;
}

void Coalescer::add(TimePoint now, Event event) {
  if (!event.members.empty() && member_window_.extend(now)) {
    for (Member& member : event.members) add_member(event.kind, std::move(member));
  } else if (event.coalesce && user_window_.extend(now)) {
    add_user(std::move(event));
  } else {
    ready_.push(std::move(event));
  }
  on_deadline(now);
}

void Coalescer::add_user(Event event) {
  std::vector<Event>& newest = users_[event.name];
  const LamportTime latest = std::max(event.ltime, newest.empty() ? 0 : newest.front().ltime);
  newest.push_back(std::move(event));
  std::erase_if(newest, [&](const Event& one) {
    if (one.ltime < latest) replaced_.push_back(MessageKey::of_event(one));
    return one.ltime < latest;
  });
}

void Coalescer::add_member(Event::Kind kind, Member member) {
  const auto pending = members_.find(member.name);
  if (pending != members_.end() && must_precede(pending->second, kind, member)) flush_members();
  const auto [at, first] = members_.try_emplace(member.name);
  // A tag update must not hide a pending join.
  const bool joins = !first && at->second.first == Event::Kind::member_join;
  if (joins && kind == Event::Kind::member_update) kind = Event::Kind::member_join;
  at->second = {kind, std::move(member)};
}

void Coalescer::flush_members() {
  std::map<Event::Kind, std::vector<Member>> by_kind;
  for (auto& [name, latest] : std::exchange(members_, {})) {
    auto& [kind, member] = latest;
    const auto before = emitted_.find(name);
    if (before != emitted_.end() && before->second.first == kind &&
        kind != Event::Kind::member_update) {
      // The member left and returned within the window. Report it only if it has changed.
      const Member& old = before->second.second;
      const bool same = old.tags == member.tags && old.endpoint == member.endpoint;
      if (same || kind != Event::Kind::member_join) continue;
      kind = Event::Kind::member_update;
    }
    if (kind == Event::Kind::member_reap) {
      emitted_.erase(name);
    } else {
      emitted_[name] = latest;
    }
    by_kind[kind].push_back(std::move(member));
  }
  for (auto& [kind, members] : by_kind) {
    ready_.push({.kind = kind, .members = std::move(members)});
  }
}

void Coalescer::flush_users() {
  std::multimap<LamportTime, Event> in_order;
  for (auto& [name, events] : std::exchange(users_, {})) {
    for (Event& event : events) in_order.emplace(event.ltime, std::move(event));
  }
  for (auto& [ltime, event] : in_order) ready_.push(std::move(event));
}

void Coalescer::on_deadline(TimePoint now) {
  if (member_window_.closes(now)) flush_members();
  if (user_window_.closes(now)) flush_users();
}

TimePoint Coalescer::next_deadline() const {
  return std::min(member_window_.ends, user_window_.ends);
}

}  // namespace gossipod::serf
