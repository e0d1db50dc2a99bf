// The output for people: the time, the kind of event and the member, in columns. It is coloured on
// a terminal.
#pragma once

#include "app/node/presenter.h"

namespace gossipod::app {

enum class Colour : std::uint8_t { bad = 31, good = 32, doubtful = 33, calm = 36 };  // ANSI codes

// One row for each member. The demo uses it too.
[[nodiscard]] std::string members_table(std::span<const Member> members, bool coloured);

[[nodiscard]] std::unique_ptr<Presenter> make_people_lines(bool coloured);

}  // namespace gossipod::app
