#include "app/agent/config/member_keys.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "runtime/posix/keyring_file.h"

namespace gossipod::app::agent {

Result<MemberKeys> member_keys(const Keyring& configured, const KeyPlaces& places, bool read_only) {
  const KeyStore store{places.store, configured, places.option};
  const auto stored = store.read();
  if (!stored) return stored.error();
  MemberKeys member{stored->keys.empty() ? configured : stored->keys, store, {}};
  // A new keyring file starts with the stored keys, so that naming one undoes no rotation.
  if (!places.keyring_file.empty()) {
    auto keys = open_keyring_file(places.keyring_file, member.keys, read_only);
    if (!keys) return keys.error();
    member.keys = *std::move(keys);
    member.writer = std::bind_front(runtime::write_keyring_file, places.keyring_file);
  }
  const auto is_used = [&](const auto& key) { return std::ranges::count(member.keys, key) > 0; };
  if (!std::ranges::all_of(configured, is_used))
    member.overriding_file = places.keyring_file.empty() ? places.store : places.keyring_file;
  return member;
}

}  // namespace gossipod::app::agent
