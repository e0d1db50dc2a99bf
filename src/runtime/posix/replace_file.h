// Replaces the content of a text file and nothing else: its owner, permissions, attributes and
// links stay as they are.
//
// These functions block on disk I/O, so do not call them on the protocol thread.
#pragma once

#include <gossipod/error.h>

#include <string>
#include <string_view>

namespace gossipod::runtime {

// Writes a temporary file, syncs it and renames it, so that even after a crash a reader sees the
// old or the new content. Where that is impossible or would change more than the content, such as
// for a bind mount, the file is overwritten in place; a reader may then briefly see trailing line
// feeds. A new file gets `mode`. The error is Errc::system with the path as its field.
[[nodiscard]] Result<void> replace_file(const std::string& path, std::string_view content,
                                        unsigned mode);
// The same, but only the owner and the group keep their access. A new file gets mode 0600.
[[nodiscard]] Result<void> replace_secret_file(const std::string& path, std::string_view content);

// Returns false and sets errno on failure.
[[nodiscard]] bool write_whole(int descriptor, std::string_view content);

}  // namespace gossipod::runtime
