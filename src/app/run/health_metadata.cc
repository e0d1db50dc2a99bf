#include "app/run/health_metadata.h"

#include <gossipod/limits.h>

namespace gossipod::app {
namespace {

constexpr std::string_view failing_tag = "health=failing";

}  // namespace

std::size_t metadata_room() { return limits::metadata_bytes_max - failing_tag.size() - 1; }

std::string failing_metadata(std::string_view metadata) {
  std::string text{metadata};
  if (!text.empty()) text += text.contains(',') ? ',' : ' ';
  return text.append(failing_tag);
}

}  // namespace gossipod::app
