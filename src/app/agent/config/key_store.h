// KeyStore: keeps key changes across restarts for a member without a keyring file. Its file also
// identifies every key that the keyring has held, which tells an outdated configured key from a new
// one.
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

// The first 16 hex digits of the key's SHA-256.
[[nodiscard]] std::string key_id(Bytes key);

struct StoredKeys {
  Keyring keys;
  std::vector<std::string> held;  // key ids, the oldest first
};
[[nodiscard]] Result<StoredKeys> stored_keys_of(const JsonValue& file, const std::string& path);

class KeyStore {
 public:
  // `path` is empty if there is no place for the file. Errors name `option` as the remedy.
  KeyStore(std::string path, const Keyring& configured, std::string option);

  // Returns no keys unless the stored keyring has held every configured key.
  [[nodiscard]] Result<StoredKeys> read() const;
  // For serf::Options::keyring_writer.
  Result<void> operator()(std::span<const std::vector<std::uint8_t>> keys) const;

 private:
  [[nodiscard]] Result<void> write(std::span<const std::vector<std::uint8_t>> keys) const;

  std::string path_;
  std::vector<std::string> configured_;  // key ids
  std::string option_;
};

}  // namespace gossipod::app::agent
