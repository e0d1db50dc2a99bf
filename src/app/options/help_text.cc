#include "app/options/help_text.h"

#include <vector>

#include "app/options/help_page.h"

namespace gossipod::app {

std::string help_text(const CLI::App* app, const std::string& command, CLI::AppFormatMode) {
  const auto subcommands = app->get_subcommands({});
  std::vector<HelpRow> rows;
  rows.reserve(subcommands.size());
  for (const CLI::App* subcommand : subcommands)
    rows.push_back(
        {subcommand->get_group(), subcommand->get_name(), subcommand->get_description()});
  for (const CLI::Option* option : app->get_options()) {
    if (option == app->get_help_ptr()) continue;
    std::string term = "--" + option->get_lnames().front();
    if (option->get_items_expected_max() > 0) term += " " + option->get_type_name();
    std::string text = with_default(option->get_description(), option->get_default_str());
    if (option->get_required()) text += " (required)";
    rows.push_back({option->get_group(), term, text});
  }
  rows.push_back({"Help", "--help", "Print this help"});
  const std::string usage =
      command + (subcommands.empty() ? " [options]" : " SUBCOMMAND [options]");
  const std::string& footer = app->get_footer();
  return help_page(usage, app->get_description() + "." + (footer.empty() ? "" : "\n" + footer),
                   rows);
}

}  // namespace gossipod::app
