#include "serf/messages.h"

#include <gossipod/limits.h>

#include "serf/codec.h"

namespace gossipod::serf {

Map<std::string_view> borrow(const Tags& tags) {
  return Map<std::string_view>{std::in_place, tags.begin(), tags.end()};
}

Result<std::string> encode_tags(const Tags& tags, std::uint8_t protocol) {
  std::string bytes;
  if (protocol >= 3) {
    bytes = encode(TagMap{borrow(tags)});
  } else if (const auto role = tags.find("role"); role != tags.end()) {
    bytes = role->second;
  }
  if (bytes.size() <= limits::metadata_bytes_max) return bytes;
  return Error{Errc::too_large, "tags",
               "Encoded length of tags exceeds limit of " +
                   std::to_string(limits::metadata_bytes_max) + " bytes"};
}

Tags tags_of(std::string_view metadata) { return decode_tags(as_bytes(metadata)); }

Tags decode_tags(Bytes metadata) {
  if (metadata.empty() || metadata[0] != TagMap::type) {
    return {{"role", std::string{as_text(metadata)}}};
  }
  TagMap map;
  wire::Reader in{metadata.subspan(1)};
  wire::Decoder<dialect>{in}.read(map.value);
  Tags tags;
  for (const auto& [key, value] : items(map.value)) tags[std::string{key}] = value;
  return tags;
}

}  // namespace gossipod::serf
