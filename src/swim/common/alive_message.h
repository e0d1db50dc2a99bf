// The wire form of an identity. The results borrow from it.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/swim/identity.h>
#include <gossipod/wire/message.h>

namespace gossipod::swim {

[[nodiscard]] inline Bytes version_bytes(const Identity& who) {
  static_assert(sizeof(Versions) == limits::versions_bytes);
  return {reinterpret_cast<const std::uint8_t*>(&who.versions()), sizeof(Versions)};
}

[[nodiscard]] inline wire::Alive alive_message(const Identity& who, Incarnation incarnation) {
  return {.incarnation = incarnation,
          .node = who.name(),
          .address = who.address(),
          .port = who.endpoint().port,
          .metadata = who.metadata(),
          .versions = who.knows_versions() ? version_bytes(who) : Bytes{}};
}

}  // namespace gossipod::swim
