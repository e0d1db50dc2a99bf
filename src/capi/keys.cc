#include "capi/keys.h"

#include <gossipod/assert.h>
#include <gossipod/config.h>

#include <algorithm>
#include <cstddef>
#include <string>

#include "base/key_text.h"
#include "base/secret.h"
#include "capi/calls.h"

namespace gossipod::capi {
namespace {

gossipod_key to_key(Bytes bytes) {
  gossipod_key key{};
  key.size = static_cast<std::uint8_t>(bytes.size());
  std::ranges::copy(bytes, key.bytes);
  return key;
}

}  // namespace

Result<Bytes> key_of(const gossipod_key* key) {
  if (key == nullptr) return Error{Errc::invalid_config, "key", "the pointer is NULL"};
  const std::size_t size = key->size;
  if (is_key_size(size)) return Bytes{key->bytes, size};
  return Error{Errc::invalid_config, "key", std::to_string(size) + " bytes: must be 16, 24 or 32"};
}

}  // namespace gossipod::capi

using gossipod::Gossipod;

gossipod_status gossipod_key_parse(const char* text, gossipod_key* key, gossipod_error* error) {
  GOSSIPOD_ASSERT(key != nullptr);
  return capi::answer(error, [&]() -> gossipod::Result<void> {
    const auto given = capi::option_of(text, GOSSIPOD_TEXT, "key");
    if (!given) return given.error();
    auto bytes = gossipod::key_from_text(*given);
    if (!bytes) return bytes.error();
    *key = capi::to_key(*bytes);
    gossipod::wipe(*bytes);
    return {};
  });
}

gossipod_status gossipod_add_key(gossipod_node* node, const gossipod_key* key,
                                 gossipod_error* error) {
  return capi::call(error, &Gossipod::add_key, plain(node), checked(capi::key_of, key));
}

gossipod_status gossipod_use_key(gossipod_node* node, const gossipod_key* key,
                                 gossipod_error* error) {
  return capi::call(error, &Gossipod::use_key, plain(node), checked(capi::key_of, key));
}

gossipod_status gossipod_remove_key(gossipod_node* node, const gossipod_key* key,
                                    gossipod_error* error) {
  return capi::call(error, &Gossipod::remove_key, plain(node), checked(capi::key_of, key));
}

size_t gossipod_keys(const gossipod_node* node, gossipod_key* keys, size_t room) {
  GOSSIPOD_ASSERT(node != nullptr && (keys != nullptr || room == 0));
  return capi::call_or_default([&] {
    gossipod::Config held;  // which wipes its keys
    held.keys = node->running().keys();
    const std::size_t fit = std::min(room, held.keys.size());
    for (std::size_t at = 0; at < fit; ++at) keys[at] = capi::to_key(held.keys[at]);
    return held.keys.size();
  });
}
