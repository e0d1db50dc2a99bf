#include "runtime/posix/read_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>

#include "base/secret.h"
#include "runtime/sockets/fd.h"

namespace gossipod::runtime {
namespace {

Error read_failure() { return {Errc::system, {}, std::generic_category().message(errno)}; }

Error file_too_large(std::size_t bytes_max) {
  const std::string limit = bytes_max >= 1U << 20U ? std::to_string(bytes_max >> 20U) + " MiB"
                                                   : std::to_string(bytes_max) + " bytes";
  return {Errc::too_large, {}, "larger than " + limit};
}

}  // namespace

Result<std::string> read_file(int descriptor, std::size_t bytes_max) {
  struct stat status{};
  if (::fstat(descriptor, &status) != 0) return read_failure();
  // The extra byte detects the end. Only input whose size is unknown makes the buffer grow.
  std::string bytes(std::min(static_cast<std::size_t>(status.st_size), bytes_max) + 1, '\0');
  std::size_t size = 0;
  while (size <= bytes_max) {
    if (size == bytes.size()) bytes.resize(std::min(2 * size, bytes_max + 1));
    const ssize_t count = ::read(descriptor, &bytes[size], bytes.size() - size);
    if (count < 0 && errno != EINTR) break;
    if (count > 0) size += static_cast<std::size_t>(count);
    if (count != 0) continue;
    bytes.resize(size);
    return bytes;
  }
  wipe(bytes);
  return size > bytes_max ? file_too_large(bytes_max) : read_failure();
}

Result<std::string> read_regular_file(const std::string& path, std::size_t bytes_max) {
  // Without O_NONBLOCK, opening a named pipe would wait for a writer.
  const Fd file{::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
  struct stat status{};
  if (!file || ::fstat(file.get(), &status) != 0) return read_failure();
  if (!S_ISREG(status.st_mode)) return Error{Errc::system, {}, "not a regular file"};
  return read_file(file.get(), bytes_max);
}

}  // namespace gossipod::runtime
