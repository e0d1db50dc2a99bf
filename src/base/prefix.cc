#include <gossipod/prefix.h>

#include <algorithm>

#include "base/text.h"

namespace gossipod::inline v0 {
namespace {

constexpr std::uint8_t v4_bits = 96;  // that come before the address itself

Error bad(std::string_view text, const char* why) {
  return {.code = Errc::invalid_address, .field = "network", .detail = quote(text) + ": " + why};
}

// Returns `ip` with all but its first `bits` cleared.
std::array<std::uint8_t, 16> masked(std::array<std::uint8_t, 16> ip, int bits) {
  for (std::uint8_t& byte : ip) {
    byte &= static_cast<std::uint8_t>(0xff00 >> std::clamp(bits, 0, 8));
    bits -= 8;
  }
  return ip;
}

}  // namespace

bool Prefix::contains(const Endpoint& endpoint) const {
  return endpoint.is_v4() == v4 && masked(endpoint.ip, bits) == masked(ip, bits);
}

Result<Prefix> Prefix::parse(std::string_view given) {
  const std::string_view text = trimmed(given);
  const std::size_t slash = text.find('/');
  if (slash == std::string_view::npos) return bad(text, "must be ADDRESS/BITS");
  const auto base = Endpoint::from_ip(text.substr(0, slash), 0);
  if (!base) return bad(text, "must begin with an IP address");
  const unsigned bits = parse_number<unsigned>(text.substr(slash + 1)).value_or(~0U);
  const bool v4 = base->is_v4();
  const unsigned most = v4 ? 32 : 128;
  if (bits > most)
    return bad(text,
               v4 ? "the prefix length must be 0 to 32" : "the prefix length must be 0 to 128");

  const Prefix prefix{
      .ip = base->ip, .bits = static_cast<std::uint8_t>(bits + (v4 ? v4_bits : 0)), .v4 = v4};
  if (masked(prefix.ip, prefix.bits) != prefix.ip) return bad(text, "host bits must be zero");
  return prefix;
}

std::string to_string(const Prefix& prefix) {
  return ip_to_string(Endpoint{.ip = prefix.ip, .port = 0}) + "/" +
         std::to_string(prefix.bits - (prefix.v4 ? v4_bits : 0));
}

}  // namespace gossipod::inline v0
