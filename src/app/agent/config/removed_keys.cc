#include "app/agent/config/key_search.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/agent/config/paths.h"
#include "app/os/state_folder.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

bool is_own_key_store(const std::filesystem::path& path) {
  struct stat status {};
  return path.filename().native().starts_with("keys-") &&
         (path.extension() == ".json" || path.extension() == ".link") &&
         stat(path.c_str(), &status) == 0 && status.st_uid == geteuid();
}

bool is_rotated(const Keyring& before, const Keyring& after) {
  const auto is_kept = [&](const auto& key) { return std::ranges::count(after, key) > 0; };
  return !after.empty() &&
         (after.front() != before.front() || !std::ranges::all_of(before, is_kept));
}

}  // namespace

std::optional<FoundKeys> find_rotation(const Keyring& keys, const std::string& own) {
  std::error_code error;
  auto newest = std::filesystem::last_write_time(own, error);  // the earliest time if it is missing
  std::optional<FoundKeys> found;
  for (std::filesystem::directory_iterator entry{state_folder(), error}, end; entry != end;
       entry.increment(error)) {
    const auto written = entry->last_write_time(error);
    if (written <= newest || !is_own_key_store(entry->path())) continue;
    auto stored = KeyStore{entry->path(), keys}.read();
    if (!stored || !is_rotated(keys, stored->keys)) continue;
    newest = written;
    found = {real_path(entry->path()), *std::move(stored)};
  }
  return found;
}

void link_key_store(const std::string& path) {
  const std::string folder = state_folder();
  if (folder.empty() || path.starts_with(folder + "/keys-")) return;
  const std::filesystem::path target = real_path(path);
  const std::string link = fmt::format("{}/keys-{}.link", folder, digest(target.native()));
  create_folder_of(link);
  std::error_code ignored;
  std::filesystem::create_symlink(target, link, ignored);
}

}  // namespace gossipod::app::agent
