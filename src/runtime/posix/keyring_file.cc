#include "runtime/posix/keyring_file.h"

#include <unistd.h>

#include <cerrno>
#include <utility>

#include "base/key_text.h"
#include "base/secret.h"
#include "runtime/posix/read_file.h"
#include "runtime/posix/replace_file.h"

namespace gossipod::runtime {

Result<void> read_keyring_file(const std::string& path,
                               std::vector<std::vector<std::uint8_t>>& keys) {
  constexpr std::size_t file_bytes_max = 1 << 20;
  const auto unreadable = [&](const std::string& why) {
    return Error{Errc::invalid_config, "keyring_path", "cannot read " + path + ": " + why};
  };
  if (path.empty() || (::access(path.c_str(), F_OK) != 0 && errno == ENOENT)) return {};
  auto bytes = read_regular_file(path, file_bytes_max);
  if (!bytes) return unreadable(bytes.error().detail);
  if (bytes->empty() && !keys.empty()) return {};
  auto stored = keys_of_keyring_file(*bytes);
  wipe(*bytes);
  if (!stored) return unreadable(stored.error().detail);
  for (auto& key : keys) wipe(key);
  keys = *std::move(stored);
  return {};
}

Result<void> write_keyring_file(const std::string& path,
                                std::span<const std::vector<std::uint8_t>> keys) {
  std::string text = keyring_file_text(keys);
  auto written = replace_secret_file(path, text);
  wipe(text);
  return written;
}

}  // namespace gossipod::runtime
