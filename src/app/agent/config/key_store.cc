#include "app/agent/config/key_store.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <openssl/sha.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <utility>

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

}  // namespace

std::string key_id(Bytes key) {
  std::array<std::uint8_t, SHA256_DIGEST_LENGTH> hash{};
  ::SHA256(key.data(), key.size(), hash.data());
  return to_hex(as_text(Bytes{hash}.first(8)));
}

Result<StoredKeys> stored_keys_of(const JsonValue& file, const std::string& path) {
  using enum JsonValue::Kind;
  const JsonValue* version = json_member(file, "version", number);
  const JsonValue* keys = json_member(file, "keys", list);
  const JsonValue* held = json_member(file, "held", list);
  if (version != nullptr && version->number != key_store_format)
    return decoding_error(path, version->line, "this version of the file needs a newer gossipod");
  if (version == nullptr || keys == nullptr || held == nullptr)
    return decoding_error(path, file.line, "expected an object with 'version', 'keys' and 'held'");
  auto keyring = keyring_of(*keys, path);
  if (!keyring) return keyring.error();
  StoredKeys stored{*std::move(keyring), {}};
  for (const JsonValue& id : held->items) stored.held.push_back(id.text);
  return stored;
}

KeyStore::KeyStore(std::string path, const Keyring& configured, std::string option)
    : path_{std::move(path)}, option_{std::move(option)} {
  for (const auto& key : configured) configured_.push_back(key_id(key));
}

Result<StoredKeys> KeyStore::read() const {
  // The state folder may belong to another user.
  if (configured_.empty() || access(path_.c_str(), F_OK) != 0) return StoredKeys{};
  const auto json = read_json(path_);
  auto stored = json ? stored_keys_of(*json, path_) : json.error();
  if (!stored) {
    return Error{Errc::invalid_config, "",
                 stored.error().detail + ". Deleting the file returns to the configured key"};
  }
  const auto was_held = [&](const auto& id) { return std::ranges::count(stored->held, id) > 0; };
  return std::ranges::all_of(configured_, was_held) ? stored : StoredKeys{};
}

Result<void> KeyStore::operator()(std::span<const std::vector<std::uint8_t>> keys) const {
  auto written = write(keys);
  if (written) return written;
  return Error{Errc::system, written.error().field,
               fmt::format("{}; a restart would undo the change, so set {} to a writable file",
                           written.error().detail, option_)};
}

Result<void> KeyStore::write(std::span<const std::vector<std::uint8_t>> keys) const {
  if (path_.empty()) return Error{Errc::system, "", "there is no state folder"};
  std::error_code ignored;  // the write reports it
  const auto folder = std::filesystem::absolute(path_, ignored).parent_path();
  std::filesystem::create_directories(folder, ignored);
  // Unnamed copies of one program under `run` share the file. Only their user can open the lock.
  const runtime::Fd lock{
      open((path_ + ".lock").c_str(), O_RDONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600)};
  if (lock) flock(lock.get(), LOCK_EX);
  // Nobody has named this file, and its owner would learn the keys.
  if (struct stat status{}; lstat(path_.c_str(), &status) == 0 && status.st_uid != geteuid())
    return Error{Errc::system, path_, "belongs to another user"};

  std::vector<std::string> held = read().value_or(StoredKeys{}).held;
  for (const std::string& id : configured_) remember_key(held, id);
  std::vector<std::string> texts;
  for (const auto& key : keys) {
    remember_key(held, key_id(key));
    texts.push_back(to_base64(key));
  }
  const nlohmann::ordered_json json{{"version", key_store_format}, {"keys", texts}, {"held", held}};
  return runtime::replace_secret_file(path_, json.dump(2) + "\n");
}

}  // namespace gossipod::app::agent
