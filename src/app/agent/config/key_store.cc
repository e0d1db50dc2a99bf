#include "app/agent/config/key_store.h"

#include <fcntl.h>
#include <openssl/sha.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <format>
#include <nlohmann/json.hpp>
#include <ranges>
#include <utility>

#include "app/os/state_folder.h"
#include "app/text/text.h"
#include "base/key_text.h"
#include "runtime/posix/replace_file.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app::agent {
namespace {

constexpr int key_store_format = 1;
// A year of hourly rotations since the configured key. The file stays below the limit for reading.
constexpr std::size_t held_keys_max = 10000;

// Moves the id to the end, where it is forgotten last.
void remember_key(std::vector<std::string>& held, const std::string& id) {
  std::erase(held, id);
  held.push_back(id);
  if (held.size() > held_keys_max) held.erase(held.begin());
}

// Unnamed copies of one program under `run` share the file. Only their user can open the lock.
Result<runtime::Fd> lock_own_file(const std::string& path) {
  const std::string lock_path = path + ".lock";
  runtime::Fd lock{
      open(lock_path.c_str(), O_RDONLY | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600)};
  // Nobody has named these files. Their owner could learn the keys, or hold the lock forever.
  for (const std::string& file : {lock_path, path}) {
    if (struct stat status{}; lstat(file.c_str(), &status) == 0 && status.st_uid != geteuid())
      return Error{Errc::system, file, "belongs to another user"};
  }
  if (lock) flock(lock.get(), LOCK_EX);
  return lock;
}

}  // namespace

std::string key_id(Bytes key) {
  std::array<std::uint8_t, SHA256_DIGEST_LENGTH> hash{};
  ::SHA256(key.data(), key.size(), hash.data());
  return to_hex(as_text(Bytes{hash}.first(8)));
}

std::vector<std::string> key_ids(KeySpan keys) {
  return {std::from_range, std::views::transform(keys, key_id)};
}

bool StoredKeys::has_held(const std::vector<std::string>& ids) const {
  return std::ranges::all_of(ids, [&](const auto& id) { return std::ranges::count(held, id) > 0; });
}

Result<StoredKeys> stored_keys_of(const JsonValue& file, const std::string& path) {
  using enum JsonValue::Kind;
  if (const auto known = check_format(file, key_store_format, path); !known) return known.error();
  const JsonValue* keys = json_member(file, "keys", list);
  const JsonValue* held = json_member(file, "held", list);
  if (keys == nullptr || held == nullptr)
    return decoding_error(path, file.line, "expected an object with 'keys' and 'held'");
  auto keyring = keys->items.empty() ? Keyring{} : keyring_of(*keys, path);
  if (!keyring) return keyring.error();
  StoredKeys stored{*std::move(keyring), {}};
  for (const JsonValue& id : held->items) stored.held.push_back(id.text);
  return stored;
}

KeyStore::KeyStore(std::string path, const Keyring& configured, Content content)
    : path_{std::move(path)}, configured_{key_ids(configured)}, content_{content} {}

// The state folder may belong to another user.
bool KeyStore::exists() const { return access(path_.c_str(), F_OK) == 0; }

Result<StoredKeys> KeyStore::read() const {
  if (!exists()) return StoredKeys{};
  const auto json = read_json(path_);
  auto stored = json ? stored_keys_of(*json, path_) : json.error();
  if (stored) return stored->has_held(configured_) ? stored : StoredKeys{};
  const char* const source = content_ == Content::keys ? "configured key" : "keyring file";
  return Error{
      Errc::invalid_config, "",
      std::format("{}. Deleting the file returns to the {}", stored.error().detail, source)};
}

Result<void> KeyStore::write(KeySpan keys, const Changes& changes) const {
  if (path_.empty()) return Error{Errc::system, "", "there is no state folder"};
  create_folder_of(path_);
  const auto lock = content_ == Content::keys ? lock_own_file(path_) : runtime::Fd{};
  if (!lock) return lock.error();

  std::vector<std::string> held = read().value_or(StoredKeys{}).held;
  for (const auto& ids : {changes.add, configured_, key_ids(keys)}) {
    for (const std::string& id : ids) remember_key(held, id);
  }
  for (const std::string& id : changes.forget) std::erase(held, id);
  std::vector<std::string> texts;
  if (content_ == Content::keys) {
    for (const auto& key : keys) texts.push_back(to_base64(key));
  }
  const nlohmann::ordered_json json{{"version", key_store_format}, {"keys", texts}, {"held", held}};
  return runtime::replace_secret_file(path_, json.dump(2) + "\n");
}

}  // namespace gossipod::app::agent
