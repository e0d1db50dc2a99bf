#include "runtime/posix/file_attributes.h"

#include <unistd.h>

#ifdef __linux__
#include <linux/limits.h>
#include <sys/xattr.h>
#endif

#include <algorithm>
#include <cerrno>
#include <map>
#include <optional>

namespace gossipod::runtime {
namespace {

#ifdef __linux__

using ExtendedAttributes = std::map<std::string, std::string>;

// `list` and `get` are listxattr and getxattr, or their versions for descriptors.
template <class File, class List, class Get>
std::optional<ExtendedAttributes> read_attributes(File file, List list, Get get) {
  ExtendedAttributes all;
  std::string names(XATTR_LIST_MAX, '\0');
  const ssize_t listed = list(file, names.data(), names.size());
  if (listed < 0) return errno == ENOTSUP ? std::optional{all} : std::nullopt;
  names.resize(static_cast<std::size_t>(listed));
  std::string value(XATTR_SIZE_MAX, '\0');
  for (std::size_t at = 0; at < names.size(); at = names.find('\0', at) + 1) {
    const std::string name = &names[at];
    if (name == "security.ima" || name == "security.evm") continue;  // hashes of the content
    const ssize_t size = get(file, name.c_str(), value.data(), value.size());
    if (size < 0) return std::nullopt;
    all[name] = value.substr(0, static_cast<std::size_t>(size));
  }
  return all;
}

bool copy_extended_attributes(const std::string& from, int to) {
  const auto wanted = read_attributes(from.c_str(), ::listxattr, ::getxattr);
  const auto inherited = read_attributes(to, ::flistxattr, ::fgetxattr);
  if (!wanted || !inherited) return false;
  for (const auto& [name, value] : *inherited) {
    if (!wanted->contains(name) && ::fremovexattr(to, name.c_str()) != 0) return false;
  }
  return std::ranges::all_of(*wanted, [&](const auto& attribute) {
    const auto& [name, value] = attribute;
    const auto present = inherited->find(name);
    return (present != inherited->end() && present->second == value) ||
           ::fsetxattr(to, name.c_str(), value.data(), value.size(), 0) == 0;
  });
}

#else

bool copy_extended_attributes(const std::string& /*from*/, int /*to*/) { return true; }

#endif

}  // namespace

bool copy_file_attributes(const std::string& from, const struct stat& status, int to) {
  struct stat fresh {};
  if (::fstat(to, &fresh) != 0) return false;
  const bool same_owner = fresh.st_uid == status.st_uid && fresh.st_gid == status.st_gid;
  return (same_owner || ::fchown(to, status.st_uid, status.st_gid) == 0) &&
         copy_extended_attributes(from, to) && ::fchmod(to, status.st_mode & 07777U) == 0;
}

}  // namespace gossipod::runtime
