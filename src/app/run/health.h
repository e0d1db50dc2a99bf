// Health: derives a service's health from individual checks, and encodes it in the metadata.
//
// Three consecutive failures mark the service as failing, and one success clears that. A failing
// service has the tag health=failing after the user's metadata; a healthy one has no tag.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace gossipod::app {

class Health {
 public:
  static constexpr int failure_threshold = 3;

  // Returns true if this check changed failing().
  bool on_check(bool passed);
  [[nodiscard]] bool failing() const { return failures_ >= failure_threshold; }

 private:
  int failures_ = 0;  // consecutive
};

// The maximum size of user metadata that leaves room for the tag.
[[nodiscard]] std::size_t metadata_room();

// Appends the tag after a comma if the metadata contains one, otherwise after a space.
[[nodiscard]] std::string failing_metadata(std::string_view metadata);

}  // namespace gossipod::app
