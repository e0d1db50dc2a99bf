#include "app/agent/config/tag_store.h"

#include <unistd.h>

#include <nlohmann/json.hpp>

#include "app/agent/config/default_paths.h"
#include "app/agent/config/state_files.h"
#include "app/os/state_folder.h"
#include "runtime/posix/replace_file.h"

namespace gossipod::app::agent {
namespace {

constexpr int tag_store_format = 1;
constexpr unsigned tag_store_mode = 0600;

}  // namespace

StoredTags StoredTags::reconfigured(const serf::Tags& fresh) const {
  StoredTags next{fresh, tags};
  for (const auto& [name, value] : configured) {
    if (!fresh.contains(name)) next.tags.erase(name);
  }
  for (const auto& [name, value] : fresh) {
    const auto before = configured.find(name);
    if (before == configured.end() || before->second != value) next.tags[name] = value;
  }
  return next;
}

Result<StoredTags> stored_tags_of(const JsonValue& file, const std::string& path) {
  using enum JsonValue::Kind;
  if (const auto known = check_format(file, tag_store_format, path); !known) return known.error();
  const JsonValue* configured = json_member(file, "configured", object);
  const JsonValue* current = json_member(file, "tags", object);
  if (configured == nullptr || current == nullptr)
    return decoding_error(path, file.line, "expected an object with 'configured' and 'tags'");
  const auto before = tags_of(*configured, path);
  if (!before) return before.error();
  const auto after = tags_of(*current, path);
  if (!after) return after.error();
  return StoredTags{*before, *after};
}

TagStore::TagStore(const Settings& settings)
    : tags_file_{settings.tags_file}, path_{optional_state_path(settings, "client-tags")} {}

Result<StoredTags> TagStore::read() const {
  if (access(path_.c_str(), F_OK) != 0) return StoredTags{};
  const auto json = read_json(path_);
  auto stored = json ? stored_tags_of(*json, path_) : json.error();
  if (stored) return stored;
  return Error{Errc::invalid_config, "",
               stored.error().detail + ". Deleting the file returns to the configured tags"};
}

Result<serf::Tags> TagStore::restore(const serf::Tags& configured) const {
  const auto base = tags_file_.empty() ? configured : read_tags_file(tags_file_);
  if (!base) return base.error();
  const auto stored = read();
  if (!stored) return stored.error();
  return stored->reconfigured(*base).tags;
}

Result<void> TagStore::commit(const serf::Tags& configured) const {
  if (access(path_.c_str(), F_OK) != 0) return {};
  const auto stored = read();
  if (!stored) return stored.error();
  if (tags_file_.empty())
    return stored->configured == configured ? Result<void>{}
                                            : write(stored->reconfigured(configured));
  // If the tags file is read-only, the changes stay where they are.
  const auto tags = restore(configured);
  if (tags && write_tags_file(tags_file_, *tags)) unlink(path_.c_str());
  return {};
}

Result<void> TagStore::write(const StoredTags& stored) const {
  if (!tags_file_.empty()) return write_tags_file(tags_file_, stored.tags);
  if (path_.empty() || (stored.tags == stored.configured && access(path_.c_str(), F_OK) != 0))
    return {};
  create_folder_of(path_);
  using Json = nlohmann::ordered_json;
  const Json json{
      {"version", tag_store_format}, {"configured", stored.configured}, {"tags", stored.tags}};
  return runtime::replace_file(
      path_, json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n", tag_store_mode);
}

}  // namespace gossipod::app::agent
