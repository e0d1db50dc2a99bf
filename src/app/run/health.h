// Health: what is made of single checks, and how others are told of it.
//
// One check may fail for many reasons, so three in a row are wanted before anybody hears of it; one
// that succeeds is proof. In the metadata a service that fails has the tag health=failing behind
// what the user wrote there; one that is well has nothing, so that it looks like all others.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace gossipod::app {

class Health {
 public:
  static constexpr int failures_wanted = 3;

  // True: by this check it has changed.
  bool on_check(bool well);
  [[nodiscard]] bool failing() const { return failures_ >= failures_wanted; }

 private:
  int failures_ = 0;  // in a row
};

// What a user may write, if there has to be room for the tag.
[[nodiscard]] std::size_t metadata_room();

// Separated as the user separates: by a comma if there is one, else by a blank.
[[nodiscard]] std::string failing_metadata(std::string_view metadata);

}  // namespace gossipod::app
