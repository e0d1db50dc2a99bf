#include "runtime/posix/replace_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <system_error>

#include "runtime/sockets/fd.h"

namespace gossipod::runtime {

bool write_whole(int descriptor, std::string_view content) {
  while (!content.empty()) {
    const ssize_t written = ::write(descriptor, content.data(), content.size());
    if (written < 0 && errno != EINTR) return false;
    if (written > 0) content.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

Result<void> replace_file(const std::string& path, std::string_view content, unsigned mode) {
  std::array<char, PATH_MAX> resolved{};
  const std::string target = ::realpath(path.c_str(), resolved.data()) ? resolved.data() : path;
  struct stat old {};
  if (::stat(target.c_str(), &old) == 0) {
    if (!S_ISREG(old.st_mode)) return Error{Errc::system, path, "is not a regular file"};
    mode = old.st_mode & 0777U;
  }
  const std::string fresh = target + ".gossipod-new";
  ::unlink(fresh.c_str());  // a crash may have left one
  const Fd file{::open(fresh.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)};
  if (!file || !write_whole(file.get(), content) ||
      ::fchmod(file.get(), static_cast<mode_t>(mode)) != 0 || ::fsync(file.get()) != 0 ||
      ::rename(fresh.c_str(), target.c_str()) != 0) {
    const std::string why = std::generic_category().message(errno);
    ::unlink(fresh.c_str());
    return Error{Errc::system, path,
                 why + "; its directory must exist, be writable and have free space"};
  }
  // The rename is durable only after the directory is synced.
  const std::string folder = target.substr(0, target.rfind('/') + 1) + ".";
  if (const Fd entries{::open(folder.c_str(), O_RDONLY | O_CLOEXEC)}) ::fsync(entries.get());
  return {};
}

}  // namespace gossipod::runtime
