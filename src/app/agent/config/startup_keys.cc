#include "app/agent/config/startup_keys.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/key_text.h"

namespace gossipod::app::agent {
namespace {

Result<Keyring> select_keys(const Settings& settings, const Keyring& credentials, bool read_only) {
  if (!settings.keyring_file.empty()) {
    auto keys = open_keyring_file(settings.keyring_file, credentials, read_only);
    if (!keys) return setup_error(keys.error());
    return keys;
  }
  if (settings.encrypt_key.empty()) return credentials;
  const auto key = key_from_text(settings.encrypt_key, KeySyntax::base64);
  if (!key)
    return settings.complaint("encrypt_key", "Invalid encryption key: " + key.error().detail);
  return Keyring{*key};
}

// Not an error: after a key rotation, the keyring file is rightly newer than the credentials.
std::string unused_credentials_warning(const Settings& settings) {
  const std::string start = "Warning: a key from GOSSIPOD_KEY or the credential gossipod.key";
  if (settings.keyring_file.empty()) return start + " is ignored, because encrypt_key is set";
  return fmt::format(
      "{} is ignored, because the keyring file '{}' exists and does not contain it. That is normal "
      "after a key rotation; to use this key instead, delete the file and restart",
      start, settings.keyring_file);
}

}  // namespace

Result<Keyring> startup_keys(const Settings& settings, const Keyring& credentials, bool read_only,
                             std::vector<std::string>& warnings) {
  auto keys = select_keys(settings, credentials, read_only);
  if (!keys) return keys;
  if (settings.require_key && keys->empty()) {
    return settings.complaint("require_key",
                              "No encryption key, but require_key is set; provide keyring_file, "
                              "encrypt_key, GOSSIPOD_KEY or the systemd credential gossipod.key");
  }
  const auto is_used = [&](const auto& key) { return std::ranges::count(*keys, key) > 0; };
  if (!std::ranges::all_of(credentials, is_used))
    warnings.push_back(unused_credentials_warning(settings));
  return keys;
}

}  // namespace gossipod::app::agent
