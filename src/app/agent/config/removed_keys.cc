#include "app/agent/config/removed_keys.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "app/os/state_folder.h"

namespace gossipod::app::agent {
namespace {

std::string removed_keys_path() {
  const std::string folder = state_folder();
  return folder.empty() ? folder : folder + "/removed-keys";
}

}  // namespace

void record_removed_keys(const KeyStore& store, KeySpan keys) {
  const auto stored = store.read();
  const KeyStore removed{removed_keys_path(), {}};
  if (!stored || (stored->held.size() == keys.size() && !removed.exists())) return;
  static_cast<void>(removed.write({}, {.add = stored->held, .forget = key_ids(keys)}));
}

Result<void> check_not_removed(const Keyring& keys, std::string_view source) {
  const std::string path = removed_keys_path();
  const auto removed = KeyStore{path, {}}.read();
  if (!removed) return removed.error();
  if (std::ranges::none_of(key_ids(keys), [&](const auto& id) { return removed->has_held({id}); }))
    return {};
  return Error{Errc::invalid_config, "",
               fmt::format("{} was removed by a key rotation on this host. "
                           "Configure the current key, or return to the earlier node_name, port, "
                           "snapshot_path or keyring_file. To use the key anyway, delete '{}'",
                           source, path)};
}

}  // namespace gossipod::app::agent
