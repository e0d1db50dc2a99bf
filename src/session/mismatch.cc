#include "session/mismatch.h"

#include <gossipod/limits.h>

#include <cstddef>
#include <optional>
#include <string_view>

#include "base/packet_overhead.h"
#include "base/text.h"

namespace gossipod::session {
namespace {

constexpr std::uint8_t label_mark = 0xf4;
constexpr std::size_t shown_max = 64;  // of a stranger's label
constexpr std::size_t sealed_min = limits::seal_head + 16;

// As it is, if nobody can be misled by it.
std::string shown(std::string_view label) {
  constexpr std::string_view plain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:@";
  const bool cut = label.size() > shown_max;
  const std::string_view some = label.substr(0, shown_max);
  const bool clear = some.find_first_not_of(plain) == std::string_view::npos;
  return (clear ? std::string{some} : quote(some)) + (cut ? "..." : "");
}

// Nothing: it is damaged. Empty: there is none.
std::optional<std::string_view> label_of(Bytes start) {
  if (start.empty() || start[0] != label_mark) return std::string_view{};
  if (start.size() < 2 || start[1] == 0 || start.size() - 2 < start[1]) return std::nullopt;
  return as_text(start.subspan(2, start[1]));
}

// By its first bytes: a sealed packet begins with 0 or 1, as pings do, but after those comes a
// msgpack map, and here a nonce.
Sealed sealed_by(Bytes packet) {
  if (packet.size() < sealed_min || packet[0] > 1) return Sealed::no;
  if ((packet[1] & 0xf0u) == 0x80 || packet[1] >= 0xde) return Sealed::no;
  return packet[0] == 0 ? Sealed::padded : Sealed::yes;
}

}  // namespace

std::string label_mismatch(Bytes start, const envelope::Envelope& envelope) {
  const auto theirs = label_of(start);
  if (!theirs) return "their label is damaged";
  const std::string& ours = envelope.settings().label;
  const std::string they =
      theirs->empty() ? "they have no label" : "their label is " + shown(*theirs);
  if (envelope.settings().skip_inbound_label_check) {
    return they + ", with_skip_inbound_label_check takes none";
  }
  return they + (ours.empty() ? ", we have none" : ", ours is " + shown(ours));
}

std::string label_doubt(const envelope::Envelope& envelope) {
  const std::string& ours = envelope.settings().label;
  if (ours.empty()) return "we have no label, they may have one";
  return "our label is " + shown(ours) + ", theirs may differ";
}

std::string key_mismatch(Sealed sealed, const envelope::Envelope& envelope) {
  if (sealed == Sealed::no) return "they do not encrypt, we do";
  if (!envelope.opens()) return "they encrypt, we have no key";
  if (sealed == Sealed::padded && envelope.settings().refuse_padded) {
    return "they use encryption version 0, which we refuse";
  }
  const std::size_t keys = envelope.keys();
  if (keys == 1) return "our key does not open it";
  return "none of our " + std::to_string(keys) + " keys opens it";
}

std::string packet_mismatch(Counter reason, Bytes packet, const envelope::Envelope& envelope) {
  if (reason == Counter::drop_label) return label_mismatch(packet, envelope);
  const std::string_view label = label_of(packet).value_or(std::string_view{});
  const Sealed sealed = sealed_by(packet.subspan(label_header_bytes(label)));
  // Taken for plain text, what is sealed makes no sense.
  const bool senseless = reason == Counter::drop_malformed || reason == Counter::drop_type;
  const bool by_keys = reason == Counter::drop_unauthentic || (senseless && sealed != Sealed::no);
  return by_keys ? key_mismatch(sealed, envelope) : std::string{};
}

}  // namespace gossipod::session
