// KeyStore: a file that identifies every key that a keyring has held, which tells an outdated
// configured key from a new one. For a member without a keyring file, it also has the keys.
//
// Threads: any. It holds no key.
#pragma once

#include <gossipod/bytes.h>

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "app/agent/config/state_files.h"

namespace gossipod::app::agent {

using KeySpan = std::span<const std::vector<std::uint8_t>>;

// The first 16 hex digits of the key's SHA-256.
[[nodiscard]] std::string key_id(Bytes key);
[[nodiscard]] std::vector<std::string> key_ids(KeySpan keys);

struct StoredKeys {
  Keyring keys;
  std::vector<std::string> held;  // key ids, the oldest first

  [[nodiscard]] bool has_held(const std::vector<std::string>& ids) const;
};
[[nodiscard]] Result<StoredKeys> stored_keys_of(const JsonValue& file, const std::string& path);

class KeyStore {
 public:
  enum class Content : std::uint8_t { keys, only_ids };

  // Of the list of held keys.
  struct Changes {
    std::vector<std::string> add;
    std::vector<std::string> forget;
  };

  // `path` is empty if there is no place for the file.
  KeyStore(std::string path, const Keyring& configured, Content content = Content::keys);

  [[nodiscard]] bool exists() const;
  // Returns nothing unless the stored keyring has held every configured key.
  [[nodiscard]] Result<StoredKeys> read() const;
  [[nodiscard]] Result<void> write(KeySpan keys, const Changes& changes = {}) const;

 private:
  std::string path_;
  std::vector<std::string> configured_;  // key ids
  Content content_;
};

}  // namespace gossipod::app::agent
