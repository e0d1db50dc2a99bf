// Gives a new file the owner, group, permissions, ACL and extended attributes of another.
#pragma once

#include <sys/stat.h>

#include <string>

namespace gossipod::runtime {

// `status` is that of the file at `from`. Returns false and sets errno on failure.
[[nodiscard]] bool copy_file_attributes(const std::string& from, const struct stat& status, int to);

}  // namespace gossipod::runtime
