#include "app/agent/config/state_files.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "app/agent/config/problems.h"
#include "base/key_text.h"
#include "runtime/posix/keyring_file.h"
#include "runtime/posix/replace_file.h"

namespace gossipod::app::agent {
namespace {

constexpr unsigned tags_file_mode = 0600;

bool is_missing(const std::string& path) {
  return access(path.c_str(), F_OK) != 0 && errno == ENOENT;
}

// A file must exist before it can be bind-mounted, so people create an empty one.
bool is_empty_file(const std::string& path) {
  struct stat status {};
  return stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) && status.st_size == 0;
}

}  // namespace

Result<Keyring> keyring_of(const JsonValue& list, const std::string& path) {
  if (list.kind != JsonValue::Kind::list) {
    return decoding_error(path, list.line, R"(a keyring must be a list such as ["KEY", "KEY"])");
  }
  if (list.items.empty()) {
    return decoding_error(path, list.line, "Keyring file contains no keys; add the cluster's key");
  }
  Keyring keys;
  for (const JsonValue& item : list.items) {
    auto key = key_from_text(item.text, KeySyntax::base64);
    if (!key) return decoding_error(path, item.line, key.error().detail);
    if (std::ranges::find(keys, *key) == keys.end()) keys.push_back(*std::move(key));
  }
  return keys;
}

Result<Keyring> open_keyring_file(const std::string& path, const Keyring& first, bool read_only) {
  if (!first.empty() && !has_content(path)) {
    if (read_only) return first;
    const auto written = runtime::write_keyring_file(path, first);
    if (!written) return written.error();
  }
  const auto bytes = read_secret_file(path);
  if (!bytes) return bytes.error();
  const auto json = parse_json(*bytes, path);
  if (!json) return json.error();
  return keyring_of(*json, path);
}

Result<serf::Tags> read_tags_file(const std::string& path) {
  if (is_missing(path)) return serf::Tags{};
  const auto json = read_json(path);
  if (!json) return json.error();
  return tags_of(*json, path);
}

Result<void> write_tags_file(const std::string& path, const serf::Tags& tags) {
  return runtime::replace_file(path, json_text(tags), tags_file_mode);
}

bool has_content(const std::string& path) { return !is_missing(path) && !is_empty_file(path); }

bool is_read_only(const std::string& path) {
  struct stat status {};
  if (stat(path.c_str(), &status) != 0 || access(path.c_str(), W_OK) == 0) return false;
  const bool only_its_mode = errno == EACCES && status.st_uid == geteuid();
  const std::string folder = path.substr(0, path.rfind('/') + 1) + ".";
  return !only_its_mode || access(folder.c_str(), W_OK) != 0;
}

Error setup_error(const Error& error) {
  Problems problems;
  for (const std::string& line : problem_lines(error))
    problems.add({error.code, "", "Failed to setup the Serf agent: " + line});
  return problems.error();
}

}  // namespace gossipod::app::agent
