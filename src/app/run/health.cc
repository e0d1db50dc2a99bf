#include "app/run/health.h"

#include <gossipod/limits.h>

#include <algorithm>

namespace gossipod::app {
namespace {

constexpr std::string_view tag = "health=failing";

}  // namespace

bool Health::on_check(bool passed) {
  const bool before = failing();
  failures_ = passed ? 0 : std::min(failures_ + 1, failure_threshold);
  return failing() != before;
}

std::size_t metadata_room() { return limits::metadata_bytes_max - tag.size() - 1; }

std::string failing_metadata(std::string_view metadata) {
  std::string text{metadata};
  if (!text.empty()) text += text.find(',') != std::string::npos ? ',' : ' ';
  return text.append(tag);
}

}  // namespace gossipod::app
