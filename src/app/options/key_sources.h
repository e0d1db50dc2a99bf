// Where the keys of `gossipod node` come from: options, files, the environment, systemd. Only the
// first of these that names any counts, but options and files go together.
//
// No message here shows a key, nor what might be one that was typed in the wrong place.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

struct GivenKeys {
  std::vector<std::vector<std::uint8_t>> keys;  // the first one seals
  std::vector<std::string> warnings;            // files that anybody may read
};

// Those of `lists` (--key) come first, then those of `files` (--key-file). If there are neither:
// those of the variable GOSSIPOD_KEY, or of the file gossipod.key among systemd's credentials.
// invalid_config: the field says where, the detail what is wrong; also where no key is found in
// what was named, so that nobody goes without encryption by mistake.
[[nodiscard]] Result<GivenKeys> gather_keys(std::span<const std::string> lists,
                                            std::span<const std::string> files);

// So that programs that we start do not get them. No other thread may run.
void forget_key_variable();

// Hex or base64, 16, 24 or 32 bytes.
[[nodiscard]] Result<std::vector<std::uint8_t>> parse_key(std::string_view text);

// `text` with a placeholder for each of `words` (or what follows its =) that is a key.
[[nodiscard]] std::string without_keys(std::string text, std::span<char* const> words);

// Whether it is a file, and users beside its owner and group may read it.
[[nodiscard]] bool is_open_to_all(int descriptor);

}  // namespace gossipod::app
