// Human-readable explanations of label and key mismatches. Untrusted text is escaped and truncated.
// Keys are never shown, only their number.
//
// Threads: stateless. Call these only when the message is going to be reported.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/stats.h>

#include <cstdint>
#include <string>

#include "envelope/envelope.h"

namespace gossipod::session {

// "their label is staging, ours is prod". `start` is the beginning of a packet or incoming stream.
[[nodiscard]] std::string label_mismatch(Bytes start, const envelope::Envelope& envelope);

// "our label is prod, theirs may differ", for a peer that closes without responding.
[[nodiscard]] std::string label_doubt(const envelope::Envelope& envelope);

// "they encrypt, we have no key", "none of our 2 keys decrypts it".
enum class Sealed : std::uint8_t { no, yes, padded };  // padded: encryption version 0
[[nodiscard]] std::string key_mismatch(Sealed sealed, const envelope::Envelope& envelope);

// Explains a dropped packet, or returns "" if labels and keys are not the cause. Reads only the
// first bytes, because decryption may have overwritten the rest.
[[nodiscard]] std::string packet_mismatch(Counter reason, Bytes packet,
                                          const envelope::Envelope& envelope);
// True if a stream begins with a TLS handshake or alert.
[[nodiscard]] bool is_tls_record(Bytes start);

}  // namespace gossipod::session
