#include "app/agent/config/startup_keys.h"

#include <format>

#include "app/agent/config/default_paths.h"
#include "base/key_text.h"

namespace gossipod::app::agent {

Result<MemberKeys> startup_keys(const Settings& settings, const Keyring& credentials,
                                bool read_only, std::vector<std::string>& warnings) {
  Keyring configured = credentials;
  if (!settings.encrypt_key.empty()) {
    const auto key = key_from_text(settings.encrypt_key, KeySyntax::base64);
    if (!key)
      return settings.complaint("encrypt_key", "Invalid encryption key: " + key.error().detail);
    configured = {*key};
  }
  constexpr std::string_view credential = "a key from GOSSIPOD_KEY or the credential gossipod.key";
  if (!credentials.empty() && credentials != configured)
    warnings.push_back(
        std::format("Warning: {} is ignored, because encrypt_key is set", credential));

  auto member =
      member_keys(configured,
                  {settings.keyring_file, "keyring_file", default_state_path(settings, "keys"),
                   settings.encrypt_key.empty() ? credential : "encrypt_key", settings.node_name},
                  read_only);
  if (!member) return setup_error(member.error());
  if (!member->notice.empty()) warnings.push_back("Warning: " + member->notice);
  return member;
}

}  // namespace gossipod::app::agent
