// One-line text forms of public types, for logs and terminals. Enums such as MemberState declare
// to_string() in their own headers. This header covers the larger types, and lists all printable
// types for the formatters in format.h (std::format) and fmt.h (the fmt library).
//
// Names and messages from peers are escaped and truncated, so the result is always one line.
#pragma once

#include <gossipod/cause.h>
#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/event.h>
#include <gossipod/export.h>
#include <gossipod/member.h>
#include <gossipod/members.h>
#include <gossipod/observer.h>
#include <gossipod/prefix.h>
#include <gossipod/stats.h>

#include <concepts>
#include <string>

namespace gossipod::inline v0 {

// "anna 10.0.0.1:7946 alive".
[[nodiscard]] GOSSIPOD_EXPORT std::string to_string(const Member& member);
[[nodiscard]] GOSSIPOD_EXPORT std::string to_string(const MemberEntry& member);
// "join anna 10.0.0.1:7946", "suspect bert 10.0.0.2:7946 cause=claim by=anna",
// "message from=10.0.0.1:7946 bytes=5 data=hello".
[[nodiscard]] GOSSIPOD_EXPORT std::string to_string(const Event& event);

template <class T, class... Types>
concept OneOf = (std::same_as<T, Types> || ...);

// The types that have a to_string().
template <class T>
concept Printable = OneOf<T, Cause, Counter, Endpoint, Errc, Error, Event, Event::Kind, Fact,
                          Fact::Id, Fact::Level, Member, MemberEntry, MemberState, Prefix>;

}  // namespace gossipod::inline v0
