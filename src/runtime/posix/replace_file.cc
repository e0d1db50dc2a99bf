#include "runtime/posix/replace_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <system_error>

#include "base/secret.h"
#include "runtime/posix/file_attributes.h"
#include "runtime/sockets/fd.h"

namespace gossipod::runtime {
namespace {

std::string folder_of(const std::string& path) { return path.substr(0, path.rfind('/') + 1); }

// Unlike realpath(), this also follows a link whose target does not exist yet.
std::string follow_links(std::string path) {
  constexpr int links_max = 40;
  std::array<char, PATH_MAX> text{};
  for (int links = 0; links < links_max; ++links) {
    const ssize_t size = ::readlink(path.c_str(), text.data(), text.size());
    if (size <= 0) break;
    path = text[0] == '/' ? "" : folder_of(path);
    path.append(text.data(), static_cast<std::size_t>(size));
  }
  return path;
}

// `old` is null for a new file. Returns 0 or an errno value, like the next function.
int write_and_rename(const std::string& target, std::string_view content, const struct stat* old,
                     unsigned mode) {
  const std::string fresh = target + ".gossipod-new";
  ::unlink(fresh.c_str());  // a crash may have left one
  const Fd file{::open(fresh.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)};
  const auto set_attributes = [&] {
    return old != nullptr ? copy_file_attributes(target, *old, file.get())
                          : ::fchmod(file.get(), static_cast<mode_t>(mode)) == 0;
  };
  if (!file || !write_whole(file.get(), content) || !set_attributes() || ::fsync(file.get()) != 0 ||
      ::rename(fresh.c_str(), target.c_str()) != 0) {
    const int why = errno;
    ::unlink(fresh.c_str());
    return why;
  }
  // The rename is durable only after the directory is synced.
  const std::string folder = folder_of(target) + ".";
  if (const Fd entries{::open(folder.c_str(), O_RDONLY | O_CLOEXEC)}) ::fsync(entries.get());
  return 0;
}

// Pads with line feeds, so that the file is valid after every step. It grows first, so that a full
// disk leaves the old content intact.
int overwrite_in_place(const std::string& target, std::string_view content) {
  const Fd file{::open(target.c_str(), O_WRONLY | O_CLOEXEC)};
  const off_t before = file ? ::lseek(file.get(), 0, SEEK_END) : -1;
  if (before < 0) return errno;
  const auto old_size = static_cast<std::size_t>(before);
  const std::string padding(std::max(old_size, content.size()) - std::min(old_size, content.size()),
                            '\n');
  const bool grows = content.size() > old_size;
  if (grows && (!write_whole(file.get(), padding) || ::fsync(file.get()) != 0)) {
    const int why = errno;
    return ::ftruncate(file.get(), before) == 0 ? why : errno;
  }
  std::string padded;
  padded.reserve(content.size() + padding.size());
  padded.append(content).append(grows ? "" : padding);
  const bool written = ::lseek(file.get(), 0, SEEK_SET) == 0 && write_whole(file.get(), padded) &&
                       ::fsync(file.get()) == 0 &&
                       ::ftruncate(file.get(), static_cast<off_t>(content.size())) == 0;
  const int why = written ? 0 : errno;
  wipe(padded);  // it may hold keys
  return why;
}

// The folder is full or not writable, the file is a mount point, or its attributes cannot be set.
bool forbids_replacing(int error) {
  constexpr std::array errors{ENOSPC, EDQUOT, EACCES, EPERM,   EROFS,
                              EBUSY,  EXDEV,  EINVAL, ENOTSUP, ENAMETOOLONG};
  return std::ranges::count(errors, error) > 0;
}

}  // namespace

bool write_whole(int descriptor, std::string_view content) {
  while (!content.empty()) {
    const ssize_t written = ::write(descriptor, content.data(), content.size());
    if (written < 0 && errno != EINTR) return false;
    if (written > 0) content.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

Result<void> replace_secret_file(const std::string& path, std::string_view content) {
  struct stat old {};
  if (::stat(path.c_str(), &old) == 0 && S_ISREG(old.st_mode) && (old.st_mode & S_IRWXO) != 0 &&
      ::chmod(path.c_str(), old.st_mode & 07770U) != 0) {
    return Error{Errc::system, path,
                 std::generic_category().message(errno) +
                     "; the file must be writable and closed to other users (chmod o-rwx)"};
  }
  return replace_file(path, content, 0600);
}

Result<void> replace_file(const std::string& path, std::string_view content, unsigned mode) {
  const std::string target = follow_links(path);
  struct stat old {};
  const bool exists = ::stat(target.c_str(), &old) == 0;
  if (exists && !S_ISREG(old.st_mode)) return Error{Errc::system, path, "is not a regular file"};
  const bool has_other_names = exists && old.st_nlink > 1;
  int error =
      has_other_names ? 0 : write_and_rename(target, content, exists ? &old : nullptr, mode);
  const bool in_place = has_other_names || (exists && forbids_replacing(error));
  if (in_place) error = overwrite_in_place(target, content);
  if (error == 0) return {};
  return Error{Errc::system, path,
               std::generic_category().message(error) +
                   (in_place ? "; the file must be writable, on a disk with free space"
                             : "; its directory must exist, be writable and have free space")};
}

}  // namespace gossipod::runtime
