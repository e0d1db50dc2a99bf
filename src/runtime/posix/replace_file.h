// State files: whoever reads one, also after a crash, finds all of the old or all of the new.
//
// These wait for the disk: not for the protocol's thread.
#pragma once

#include <gossipod/error.h>

#include <string>
#include <string_view>

namespace gossipod::runtime {

// Writes a new file beside it, syncs and renames. A link is followed; a file that is there keeps
// its rights, a new one gets `mode`. system: the field is the path, and nothing has changed.
[[nodiscard]] Result<void> replace_file(const std::string& path, std::string_view content,
                                        unsigned mode);

// False: errno says why not.
[[nodiscard]] bool write_whole(int descriptor, std::string_view content);

}  // namespace gossipod::runtime
