// Reads encryption keys from flags, files, the environment or systemd credentials.
//
// No message here contains a key, or text that might be a misplaced key.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace gossipod::app {

struct GivenKeys {
  std::vector<std::vector<std::uint8_t>> keys;  // the primary key comes first
  std::vector<std::string> warnings;            // about world-readable files
};

// Returns the keys in `lists` (--key), then those in `files` (--key-file). If both are empty, reads
// GOSSIPOD_KEY, or else the systemd credential gossipod.key. A source that contains no key is an
// error, so that encryption is never off by mistake. The error's field names the source.
[[nodiscard]] Result<GivenKeys> gather_keys(std::span<const std::string> lists,
                                            std::span<const std::string> files);

// Overwrites and unsets a variable, so that child processes do not inherit it. No other thread may
// run.
void erase_variable(const char* name);
void forget_key_variable();

// Copies the arguments after the program name, and overwrites the secrets in the original.
[[nodiscard]] std::vector<std::string> take_arguments(int argc, char** argv);

// Replaces each key among `words` with a placeholder in `text`.
[[nodiscard]] std::string without_keys(std::string text, std::span<const std::string> words);

// Whether the descriptor is a world-readable regular file.
[[nodiscard]] bool is_open_to_all(int descriptor);

}  // namespace gossipod::app
