#include "app/agent/config/member_keys.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "app/agent/config/key_search.h"
#include "runtime/posix/keyring_file.h"

namespace gossipod::app::agent {
namespace {

bool contains_all(const Keyring& keyring, const Keyring& keys) {
  return std::ranges::all_of(keys,
                             [&](const auto& key) { return std::ranges::count(keyring, key) > 0; });
}

std::string ignored_key_notice(const KeyPlaces& places, const std::string& file) {
  return fmt::format(
      "{} is ignored, because the keyring file '{}' exists and does not contain it. That is normal "
      "after a key rotation; to use this key instead, delete the file and restart",
      places.source, file);
}

Result<MemberKeys> keys_of_store(const Keyring& configured, const KeyPlaces& places,
                                 bool read_only) {
  const KeyStore store{places.store, configured};
  MemberKeys member{configured, {}, {}};
  member.writer = [store, path = places.store, option = places.option](KeySpan keys) {
    Result<void> written = store.write(keys);
    if (written) {
      link_key_store(path);
      return written;
    }
    return Result<void>{
        Error{Errc::system, written.error().field,
              fmt::format("{}; a restart would undo the change, so set {} to a writable file",
                          written.error().detail, option)}};
  };
  if (configured.empty()) return member;

  const auto stored = store.read();
  if (!stored) return stored.error();
  const bool has_own = !stored->keys.empty();
  if (has_own) member.keys = stored->keys;
  const auto rotation = find_rotation(member.keys, has_own ? places.store : "");
  if (rotation) member.keys = rotation->stored.keys;
  // The other store may belong to a folder that is about to be deleted.
  if (rotation && !read_only && store.write(member.keys, rotation->stored.held))
    link_key_store(places.store);
  if (!contains_all(member.keys, configured))
    member.notice = ignored_key_notice(places, rotation ? rotation->path : places.store);
  return member;
}

// Serf's format has no room for the ids of earlier keys, so a second file has them. Where that
// cannot be created, only the keyring file counts.
Result<MemberKeys> keys_of_named_file(const Keyring& configured, const Keyring& first,
                                      const KeyPlaces& places, bool read_only) {
  const std::string& path = places.keyring_file;
  auto keys = open_keyring_file(path, first, read_only);
  if (!keys) return keys.error();
  const KeyStore history{path + ".held", configured, KeyStore::Content::only_ids};
  MemberKeys member{*std::move(keys), {}, {}};
  member.writer = [history, path](KeySpan changed) {
    Result<void> written = runtime::write_keyring_file(path, changed);
    return written && history.exists() ? history.write(changed) : written;
  };
  if (configured.empty()) return member;

  const auto known = history.read();
  if (!known) return known.error();
  const bool lacks_key = !contains_all(member.keys, configured);
  if (lacks_key && history.exists() && known->held.empty() && member.keys != first) {
    // The file stays as it is until the next change, so that a mistake can be undone.
    member.keys = first;
    member.notice = fmt::format("the keyring file '{}' is ignored, because it has never held {}",
                                path, places.source);
    return member;
  }
  if (lacks_key) member.notice = ignored_key_notice(places, path);
  if (!read_only && !known->has_held(key_ids(member.keys)))
    static_cast<void>(history.write(member.keys));
  return member;
}

}  // namespace

Result<MemberKeys> member_keys(const Keyring& configured, const KeyPlaces& places, bool read_only) {
  const bool has_file = !places.keyring_file.empty();
  auto stored = keys_of_store(configured, places, read_only || has_file);
  if (!stored || !has_file) return stored;
  // A new keyring file starts with the stored keys, so that naming one undoes no rotation.
  return keys_of_named_file(configured, stored->keys, places, read_only);
}

}  // namespace gossipod::app::agent
