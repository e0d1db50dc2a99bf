#include "runtime/posix/keyring_file.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <system_error>
#include <utility>

#include "base/key_text.h"
#include "base/secret.h"
#include "runtime/posix/replace_file.h"
#include "runtime/sockets/fd.h"

namespace gossipod::runtime {

Result<void> read_keyring_file(const std::string& path,
                               std::vector<std::vector<std::uint8_t>>& keys) {
  constexpr off_t file_bytes_max = 1 << 20;
  const auto unreadable = [&](const std::string& why) {
    return Error{Errc::invalid_config, "keyring_path", "cannot read " + path + ": " + why};
  };
  if (path.empty()) return {};
  const Fd file{::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
  if (!file && errno == ENOENT) return {};
  struct stat status {};
  if (!file || ::fstat(file.get(), &status) != 0)
    return unreadable(std::generic_category().message(errno));
  if (!S_ISREG(status.st_mode)) return unreadable("it is not a regular file");
  if (status.st_size > file_bytes_max) return unreadable("it is larger than 1 MiB");
  if (status.st_size == 0 && !keys.empty()) return {};
  std::string bytes(static_cast<std::size_t>(status.st_size), '\0');
  if (!read_into(file.get(), bytes)) return unreadable(std::generic_category().message(errno));
  auto stored = keys_of_keyring_file(bytes);
  wipe(bytes);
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
