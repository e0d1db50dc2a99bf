#include "app/agent/config/problems.h"

#include <algorithm>
#include <utility>

#include "app/text/secrets.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

constexpr std::size_t shown_problems_max = 100;
// Marks a list. In any other error, a line break is the user's text.
constexpr std::string_view problem_list_field = "Invalid configuration";

}  // namespace

void Problems::add(const Error& error) {
  for (std::string& line : problem_lines(error)) {
    if (full() || std::ranges::count(lines_, line) > 0) continue;
    lines_.push_back(std::move(line));
    if (full()) lines_.back() = "There are more problems; fix these first";
  }
}

bool Problems::full() const { return lines_.size() > shown_problems_max; }

Error Problems::error() const {
  Error error{Errc::invalid_config, std::string{problem_list_field}, ""};
  for (const std::string& line : lines_) error.detail += (error.detail.empty() ? "" : "\n") + line;
  return error;
}

std::vector<std::string> problem_lines(const Error& error) {
  if (error.field != problem_list_field) return {without_secrets(escaped(to_string(error)))};
  std::vector<std::string> lines;
  for (std::string_view rest = error.detail; !rest.empty();)
    lines.emplace_back(take_until(rest, '\n'));
  return lines;
}

}  // namespace gossipod::app::agent
