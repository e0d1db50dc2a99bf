#include "app/agent/config/config_sources.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <format>
#include <set>

#include "app/agent/config/paths.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

bool has_foreign_extension(const std::filesystem::path& path) {
  constexpr auto extensions =
      std::to_array<std::string_view>({".hcl", ".yaml", ".yml", ".toml", ".json5", ".jsonc"});
  return std::ranges::count(extensions, lower_case(path.extension().native())) > 0;
}

void read_config_folder(const std::string& path, std::vector<ConfigSource>& sources,
                        std::vector<std::string>& warnings) {
  std::error_code error;
  std::set<std::string> files;
  for (std::filesystem::directory_iterator entry{path, error}, end; entry != end;
       entry.increment(error)) {
    std::error_code unreadable;  // reported when the file is read
    if (!entry->is_directory(unreadable)) files.insert(entry->path().native());
  }
  if (error) return sources.push_back({path, reading_error(path, error.value())});
  for (const std::string& file : files) {
    if (file.ends_with(".json")) {
      sources.push_back({file, read_json(file), true});
    } else if (has_foreign_extension(file) || lower_case(file).ends_with(".json")) {
      warnings.push_back(std::format(
          "Warning: '{}' is ignored; config files must be JSON, with a name that ends in .json",
          file));
    }
  }
}

ConfigSource read_config_file(const std::string& path) {
  auto json = read_json(path);
  if (!json && json.error().code == Errc::invalid_config && has_foreign_extension(path))
    json = decoding_error(path, 1, "config files must be JSON; convert this one");
  return {path, std::move(json)};
}

const JsonValue* top_level_item(const ConfigSource& source, std::string_view key) {
  if (!source.json) return nullptr;
  const JsonValue* last = nullptr;
  for (const JsonValue& item : source.json->items) {
    if (lower_case(item.key) == key) last = &item;
  }
  return last;
}

void drop_state_files(std::vector<ConfigSource>& sources, const Settings& given) {
  const auto drop = [&](const std::string& path) {
    std::erase_if(sources, [&](const ConfigSource& source) {
      return source.in_folder && is_same_path(source.path, path);
    });
  };
  // The tags file comes first, so that a tag is not mistaken for one of the other keys.
  for (const auto& [key, member] : state_file_settings) {
    drop(given.*member);
    std::set<std::string> named;
    for (const ConfigSource& source : sources) {
      const JsonValue* item = top_level_item(source, key);
      if (item != nullptr && !is_same_path(item->text, source.path)) named.insert(item->text);
    }
    std::ranges::for_each(named, drop);
  }
  // No setting names a maintenance file in its default place, or the stored keys.
  std::erase_if(sources, [](const ConfigSource& source) {
    return source.in_folder && top_level_item(source, "version") != nullptr &&
           (top_level_item(source, "drained") != nullptr ||
            top_level_item(source, "held") != nullptr);
  });
}

}  // namespace

std::vector<ConfigSource> read_config_sources(std::span<const std::string> paths,
                                              const Settings& given,
                                              std::vector<std::string>& warnings) {
  std::vector<ConfigSource> sources;
  for (const std::string& path : paths) {
    if (std::error_code error; std::filesystem::is_directory(path, error)) {
      read_config_folder(path, sources, warnings);
    } else {
      sources.push_back(read_config_file(path));
    }
  }
  drop_state_files(sources, given);
  return sources;
}

}  // namespace gossipod::app::agent
