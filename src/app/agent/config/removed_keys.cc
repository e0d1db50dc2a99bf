#include "app/agent/config/removed_keys.h"

#include <algorithm>
#include <filesystem>
#include <format>

#include "app/os/state_folder.h"

namespace gossipod::app::agent {
namespace {

std::string removed_keys_path() {
  const std::string folder = state_folder();
  return folder.empty() ? folder : folder + "/removed-keys";
}

// Stands for the removal of a key from one file.
std::string id_in_file(const std::string& id, const std::string& keyring_file) {
  std::error_code ignored;
  const auto path = std::filesystem::absolute(keyring_file, ignored).lexically_normal();
  return key_id(as_bytes(id + path.string()));
}

std::vector<std::string> difference(const std::vector<std::string>& ids,
                                    const std::vector<std::string>& others,
                                    const std::string& keyring_file) {
  std::vector<std::string> result;
  for (const std::string& id : ids) {
    if (std::ranges::count(others, id) > 0) continue;
    result.push_back(id);
    if (!keyring_file.empty()) result.push_back(id_in_file(id, keyring_file));
  }
  return result;
}

Result<bool> lists_any(const std::vector<std::string>& ids) {
  const auto removed = KeyStore{removed_keys_path(), {}}.read();
  if (!removed) return removed.error();
  return std::ranges::any_of(ids, [&](const auto& id) { return removed->has_held({id}); });
}

Result<void> refuse_if_listed(const std::vector<std::string>& ids, const std::string& problem) {
  const auto listed = lists_any(ids);
  if (!listed) return listed.error();
  if (!*listed) return {};
  return Error{Errc::invalid_config, "",
               std::format("{}. To use the key anyway, delete '{}'", problem, removed_keys_path())};
}

}  // namespace

void record_key_change(const std::vector<std::string>& before,
                       const std::vector<std::string>& after, const std::string& keyring_file) {
  const KeyStore removed{removed_keys_path(), {}};
  const KeyStore::Changes changes{.add = difference(before, after, keyring_file),
                                  .forget = difference(after, before, keyring_file)};
  if (!changes.add.empty() || (!changes.forget.empty() && removed.exists()))
    static_cast<void>(removed.write({}, changes));
}

bool has_removed_key(const Keyring& keys) { return lists_any(key_ids(keys)).value_or(false); }

Result<void> check_not_removed(const Keyring& keys, std::string_view source) {
  return refuse_if_listed(
      key_ids(keys),
      std::format("{} was removed by a key rotation on this host. Configure the current key, or "
                  "return to the name, port, snapshot and keyring file of that time",
                  source));
}

Result<void> check_not_restored(const Keyring& keys, const std::string& keyring_file) {
  std::vector<std::string> ids = key_ids(keys);
  for (std::string& id : ids) id = id_in_file(id, keyring_file);
  return refuse_if_listed(
      ids, std::format("the keyring file '{}' contains a key that a rotation has removed from it. "
                       "Put the current keys into it, and keep other tools from overwriting it",
                       keyring_file));
}

}  // namespace gossipod::app::agent
