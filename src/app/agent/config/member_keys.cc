#include "app/agent/config/member_keys.h"

#include <unistd.h>

#include <algorithm>
#include <format>
#include <memory>
#include <mutex>
#include <utility>

#include "app/agent/config/removed_keys.h"
#include "runtime/posix/keyring_file.h"

namespace gossipod::app::agent {
namespace {

bool contains_all(const Keyring& keyring, const Keyring& keys) {
  return std::ranges::all_of(keys,
                             [&](const auto& key) { return std::ranges::count(keyring, key) > 0; });
}

// Empty if the stored keys agree with the configured ones.
std::string ignored_key_notice(const Keyring& stored, const Keyring& configured,
                               const KeyPlaces& places, const std::string& file) {
  const bool has_keys = contains_all(stored, configured);
  if (configured.empty() || (has_keys && stored.front() == configured.front())) return {};
  return std::format(
      "{0} is ignored, because the keyring file '{1}' exists and {2}. That is normal after a key "
      "rotation; configure the current key to end this warning. If you have done so, this member "
      "has missed a key change, so delete '{1}'",
      places.source, file, has_keys ? "has another primary key" : "does not contain it");
}

// Stores the initial keys when another member joins, unless a key change comes first.
void store_after_join(MemberKeys& member, const std::string& own_name) {
  struct Pending {
    std::mutex mutex;  // the writer runs on another thread
    Keyring keys;
  };
  const auto pending = std::make_shared<Pending>();
  pending->keys = member.keys;
  member.on_event = [pending, own_name, write = member.writer](const serf::Event& event) {
    const auto is_self = [&](const serf::Member& joined) { return joined.name == own_name; };
    if (event.kind != serf::Event::Kind::member_join || std::ranges::all_of(event.members, is_self))
      return;
    const std::scoped_lock lock{pending->mutex};
    if (!pending->keys.empty()) static_cast<void>(write(std::exchange(pending->keys, {})));
  };
  member.writer = [pending, write = std::move(member.writer)](KeySpan keys) {
    const std::scoped_lock lock{pending->mutex};
    pending->keys.clear();
    return write(keys);
  };
}

// For a key that the store has never held. An empty store shows that the member has run with it.
Result<void> admit_new_key(const KeyStore& store, const Keyring& configured,
                           const KeyPlaces& places, bool read_only) {
  const bool has_file = !places.keyring_file.empty();
  if (has_file && has_content(places.keyring_file)) return {};  // see keys_of_named_file()
  auto allowed = check_not_removed(configured, places.source);
  if (allowed && !read_only && !has_file && !store.exists()) static_cast<void>(store.write({}));
  return allowed;
}

Result<MemberKeys> keys_of_store(const Keyring& configured, const KeyPlaces& places,
                                 bool read_only) {
  const KeyStore store{places.store, configured};
  const auto stored = configured.empty() ? StoredKeys{} : store.read();
  if (!stored) return stored.error();
  if (!configured.empty() && stored->held.empty()) {
    if (const auto allowed = admit_new_key(store, configured, places, read_only); !allowed)
      return allowed.error();
  }
  MemberKeys member{stored->keys.empty() ? configured : stored->keys, {}, {}};
  member.notice = ignored_key_notice(member.keys, configured, places, places.store);
  member.writer = [store, option = places.option](KeySpan keys) -> Result<void> {
    if (const auto written = store.write(keys); !written) {
      return Error{Errc::system, written.error().field,
                   std::format("{}; a restart would undo the change, so set {} to a writable file",
                               written.error().detail, option)};
    }
    return {};
  };
  return member;
}

// Serf's format has no room for the ids of earlier keys, so a second file has them. Where that
// cannot be created, only the keyring file counts.
Result<MemberKeys> keys_of_named_file(const Keyring& configured, const Keyring& first,
                                      const KeyPlaces& places, bool read_only) {
  const std::string& path = places.keyring_file;
  auto keys = open_keyring_file(path, first, read_only);
  if (!keys) return keys.error();
  if (const auto allowed = check_not_restored(*keys, path); !allowed) return allowed.error();
  const KeyStore history{path + ".held", configured, KeyStore::Content::only_ids};
  MemberKeys member{*std::move(keys), {}, {}};
  member.writer = [history, path, store = places.store](KeySpan changed) {
    Result<void> written = runtime::write_keyring_file(path, changed);
    if (!written) return written;
    unlink(store.c_str());  // it is outdated now
    return history.exists() ? history.write(changed) : written;
  };
  if (configured.empty()) return member;

  const auto known = history.read();
  if (!known) return known.error();
  const bool lacks_key = !contains_all(member.keys, configured);
  if (lacks_key && history.exists() && known->held.empty() && member.keys != first) {
    if (const auto allowed = check_not_removed(first, places.source); !allowed)
      return allowed.error();
    member.keys = first;
    member.notice = std::format(
        "the keyring file '{}' is ignored, because it has never held {}. The first join or key "
        "change overwrites it",
        path, places.source);
    store_after_join(member, places.member);
    return member;
  }
  member.notice = ignored_key_notice(member.keys, configured, places, path);
  if (!read_only && !known->has_held(key_ids(member.keys)))
    static_cast<void>(history.write(member.keys));
  return member;
}

void record_changes(MemberKeys& member, const std::string& keyring_file) {
  const auto ids = std::make_shared<std::vector<std::string>>(key_ids(member.keys));
  member.writer = [write = std::move(member.writer), ids, keyring_file](KeySpan keys) {
    Result<void> written = write(keys);
    if (!written) return written;
    const auto before = std::exchange(*ids, key_ids(keys));
    record_key_change(before, *ids, keyring_file);
    return written;
  };
}

}  // namespace

Result<MemberKeys> member_keys(const Keyring& configured, const KeyPlaces& places, bool read_only) {
  auto member = keys_of_store(configured, places, read_only);
  // A new keyring file starts with the stored keys, so that naming one undoes no rotation.
  if (member && !places.keyring_file.empty())
    member = keys_of_named_file(configured, member->keys, places, read_only);
  if (!member) return member;
  // It may belong to a second cluster that began with the same key, so it must still start.
  if (member->notice.empty() && has_removed_key(member->keys)) {
    member->notice =
        "another member on this host has removed one of this member's keys. If both belong to one "
        "cluster, configure its current key";
  }
  record_changes(*member, places.keyring_file);
  return member;
}

}  // namespace gossipod::app::agent
