#include "capi/serf/arguments.h"

#include <gossipod/assert.h>

#include <span>
#include <string>

#include "capi/texts.h"

namespace gossipod::capi {

Result<Serf*> serf_of(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  if (node->serf() != nullptr) return node->serf();
  return Error{Errc::unsupported, "node", "is not a Serf member: use gossipod_serf_start"};
}

Result<serf::Tags> tags_of(const gossipod_tag* tags, std::size_t count) {
  if (tags == nullptr && count > 0)
    return Error{Errc::invalid_config, "tags", "the pointer is NULL"};
  const TextRule rule{"tags", limits::user_message_max};
  serf::Tags copies;
  for (const gossipod_tag& tag : std::span{tags, count}) {
    const auto key = text_of(tag.key.data, tag.key.size, rule);
    if (!key) return key.error();
    const auto value = text_of(tag.value.data, tag.value.size, rule);
    if (!value) return value.error();
    copies.insert_or_assign(std::string{*key}, std::string{*value});
  }
  return copies;
}

}  // namespace gossipod::capi
