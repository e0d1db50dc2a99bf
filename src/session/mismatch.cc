#include "session/mismatch.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>

#include "base/packet_overhead.h"
#include "base/text.h"

namespace gossipod::session {
namespace {

constexpr std::uint8_t label_mark = 0xf4;
constexpr std::size_t shown_max = 64;  // bytes shown of an untrusted label
constexpr std::size_t sealed_min = limits::seal_head + 16;

// Quotes the label unless it has only harmless characters.
std::string printable_label(std::string_view label) {
  constexpr std::string_view plain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:@";
  const bool cut = label.size() > shown_max;
  const std::string_view some = label.substr(0, shown_max);
  const bool clear = some.find_first_not_of(plain) == std::string_view::npos;
  return (clear ? std::string{some} : quote(some)) + (cut ? "..." : "");
}

// Returns nullopt for a malformed label, and an empty view if there is no label.
std::optional<std::string_view> label_of(Bytes start) {
  if (start.empty() || start[0] != label_mark) return std::string_view{};
  if (start.size() < 2 || start[1] == 0 || start.size() - 2 < start[1]) return std::nullopt;
  return as_text(start.subspan(2, start[1]));
}

// Encrypted packets and pings both start with 0 or 1, but a ping continues with a msgpack map.
// A failed decryption overwrites later bytes, so this checks only how the first field name starts.
Sealed guess_encryption(Bytes packet) {
  if (packet.size() < sealed_min || packet[0] > 1) return Sealed::no;
  const bool has_field = (packet[1] & 0xf0u) == 0x80 && (packet[2] & 0xf0u) == 0xa0;
  const std::string_view name = as_text(packet.subspan(3, std::clamp(packet[2] & 0x0fu, 1u, 4u)));
  if (has_field && name[0] <= 'Z' && std::ranges::all_of(name, is_letter)) return Sealed::no;
  return packet[0] == 0 ? Sealed::padded : Sealed::yes;
}

}  // namespace

std::string label_mismatch(Bytes start, const envelope::Envelope& envelope) {
  const auto theirs = label_of(start);
  if (!theirs) return "their label is malformed";
  const std::string& ours = envelope.settings().label;
  const std::string they =
      theirs->empty() ? "they have no label" : "their label is " + printable_label(*theirs);
  if (envelope.settings().skip_inbound_label_check) {
    return they + ", but with_skip_inbound_label_check requires no label";
  }
  return they + (ours.empty() ? ", we have none" : ", ours is " + printable_label(ours));
}

bool is_tls_record(Bytes start) {
  return start.size() >= 2 && (start[0] == 0x15 || start[0] == 0x16) && start[1] == 3;
}

std::string label_doubt(const envelope::Envelope& envelope) {
  const std::string& ours = envelope.settings().label;
  if (ours.empty()) return "we have no label, they may have one";
  return "our label is " + printable_label(ours) + ", theirs may differ";
}

std::string key_mismatch(Sealed sealed, const envelope::Envelope& envelope) {
  if (sealed == Sealed::no) return "they do not encrypt, we do";
  if (!envelope.opens()) return "they encrypt, we have no key";
  if (sealed == Sealed::padded && envelope.settings().refuse_padded) {
    return "they use encryption version 0, which we refuse";
  }
  const std::size_t keys = envelope.keys();
  if (keys == 1) return "our key does not decrypt it";
  return "none of our " + std::to_string(keys) + " keys decrypts it";
}

std::string packet_mismatch(Counter reason, Bytes packet, const envelope::Envelope& envelope) {
  if (reason == Counter::drop_label) return label_mismatch(packet, envelope);
  const std::string_view label = label_of(packet).value_or(std::string_view{});
  const Sealed sealed = guess_encryption(packet.subspan(label_header_bytes(label)));
  // An encrypted packet that is parsed as plaintext looks malformed.
  const bool unparsable = reason == Counter::drop_malformed || reason == Counter::drop_type;
  const bool by_keys = reason == Counter::drop_unauthentic || (unparsable && sealed != Sealed::no);
  return by_keys ? key_mismatch(sealed, envelope) : std::string{};
}

}  // namespace gossipod::session
