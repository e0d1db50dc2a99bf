// PeopleLines: the same for somebody who watches: a clock, the kind of news, whom it is about, in
// columns; coloured on a terminal.
#pragma once

#include "app/node/presenter.h"

namespace gossipod::app {

enum class Colour { bad = 31, good = 32, doubtful = 33, calm = 36 };  // ANSI codes

// A table of members, one a row; used by the demo too.
[[nodiscard]] std::string members_table(std::span<const Member> members, bool coloured);

[[nodiscard]] std::unique_ptr<Presenter> make_people_lines(bool coloured);

}  // namespace gossipod::app
