// Atomic file replacement: even after a crash, a reader sees either the old or the new content.
//
// These functions block on disk I/O, so do not call them on the protocol thread.
#pragma once

#include <gossipod/error.h>

#include <string>
#include <string_view>

namespace gossipod::runtime {

// Writes a temporary file, syncs it and renames it. Follows symbolic links. An existing file keeps
// its permissions, and a new one gets `mode`. On failure the file is unchanged, and the error is
// Errc::system with the path as its field.
[[nodiscard]] Result<void> replace_file(const std::string& path, std::string_view content,
                                        unsigned mode);

// Returns false and sets errno on failure.
[[nodiscard]] bool write_whole(int descriptor, std::string_view content);

}  // namespace gossipod::runtime
