#include "app/options/help_page.h"

#include <algorithm>
#include <format>

#include "base/text.h"

namespace gossipod::app {
namespace {

std::string wrapped_row(const HelpRow& row) {
  constexpr std::size_t indent = 34, width = 100;
  std::string lines, line = "  " + row.term;
  for (std::string_view rest = row.text; !rest.empty();) {
    const std::string_view word = take_until(rest, ' ');
    const bool first = rest.size() + word.size() + 1 >= row.text.size();
    if (first ? line.size() + 2 > indent : line.size() + 1 + word.size() > width) {
      lines += line + '\n';
      line.clear();
    }
    line.resize(std::max(indent, line.size() + 1), ' ');
    line += word;
  }
  return lines + line + '\n';
}

}  // namespace

std::string help_page(std::string_view usage, std::string_view summary,
                      std::span<const HelpRow> rows) {
  std::string page = std::format("Usage: {}\n\n{}\n", usage, summary);
  for (const HelpRow& first : rows) {
    if (&*std::ranges::find(rows, first.group, &HelpRow::group) != &first) continue;
    page += "\n" + first.group + ":\n";
    for (const HelpRow& row : rows) page += row.group == first.group ? wrapped_row(row) : "";
  }
  return page;
}

std::string with_default(std::string_view help, std::string_view value) {
  return value.empty() ? std::string{help} : std::format("{} (default: {})", help, value);
}

}  // namespace gossipod::app
