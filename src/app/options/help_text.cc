#include "app/options/help_text.h"

#include <fmt/format.h>

#include <cstddef>

namespace gossipod::app {
namespace {

std::string help_row(const std::string& term, const std::string& description) {
  constexpr std::size_t width = 28;
  if (term.size() < width) return fmt::format("  {:<{}}{}\n", term, width, description);
  return fmt::format("  {}\n  {:<{}}{}\n", term, "", width, description);
}

std::string synopsis(const CLI::Option& option) {
  std::string text = option.get_name(false, true);
  if (option.get_items_expected_max() == 0) return text;
  text += " " + option.get_type_name();
  if (!option.get_default_str().empty()) text += "=" + option.get_default_str();
  if (option.get_expected_max() > 1) text += " ...";
  if (option.get_required()) text += " REQUIRED";
  return text;
}

}  // namespace

std::string help_text(const CLI::App* app, const std::string& command, CLI::AppFormatMode) {
  const auto subcommands = app->get_subcommands({});
  std::string text = fmt::format("{}\nUsage: {} [OPTIONS]{}\n\nOptions:\n", app->get_description(),
                                 command, subcommands.empty() ? "" : " [SUBCOMMAND]");
  for (const CLI::Option* option : app->get_options()) {
    const bool hidden = option->get_group().empty();
    if (!hidden) text += help_row(synopsis(*option), option->get_description());
  }
  if (!subcommands.empty()) text += "\nSubcommands:\n";
  for (const CLI::App* subcommand : subcommands)
    text += help_row(subcommand->get_name(), subcommand->get_description());
  text += '\n';
  if (!app->get_footer().empty()) text += app->get_footer() + '\n';
  return text;
}

}  // namespace gossipod::app
