// TagStore: keeps the tags that clients have changed, in the tags file or in its own file.
#pragma once

#include <gossipod/serf/types.h>

#include <string>

#include "app/agent/config/json_file.h"
#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

struct StoredTags {
  serf::Tags configured;  // by files, variables and flags
  serf::Tags tags;        // after the changes by clients

  // A client's change of a tag counts until the configuration changes that tag.
  [[nodiscard]] StoredTags reconfigured(const serf::Tags& fresh) const;
};
[[nodiscard]] Result<StoredTags> stored_tags_of(const JsonValue& file, const std::string& path);

class TagStore {
 public:
  explicit TagStore(const Settings& settings);

  // Returns the tags to start with. A new tags file takes over the stored ones.
  [[nodiscard]] Result<serf::Tags> restore(const serf::Tags& configured) const;
  // Call once the start has succeeded. Forgets the changes that the configuration has overridden.
  [[nodiscard]] Result<void> commit(const serf::Tags& configured) const;
  [[nodiscard]] Result<void> write(const StoredTags& stored) const;

 private:
  [[nodiscard]] Result<StoredTags> read() const;

  std::string tags_file_;
  std::string path_;  // serves without a tags file; empty if nothing can be stored
};

}  // namespace gossipod::app::agent
