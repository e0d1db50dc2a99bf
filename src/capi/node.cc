#include "capi/node.h"

#include <gossipod/assert.h>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <new>
#include <string>
#include <utility>
#include <vector>

#include "capi/callbacks.h"
#include "capi/config.h"
#include "capi/failures.h"
#include "capi/texts.h"

using gossipod::Duration;
using gossipod::Errc;
using gossipod::Error;
using gossipod::Gossipod;
using gossipod::Parts;
using gossipod::Result;
namespace capi = gossipod::capi;

namespace {

// The struct's size depends on the header that the caller was compiled with. Fields unknown to this
// library must be 0.
Result<void> check(const gossipod_handlers& given) {
  constexpr std::size_t first_release = sizeof(gossipod_handlers);
  constexpr std::size_t sensible = 4096;
  const std::size_t size = given.struct_size;
  if (size < first_release || size > sensible) {
    return Error{Errc::invalid_config, "struct_size",
                 std::to_string(size) + ": must be sizeof(gossipod_handlers)"};
  }
  const auto* const bytes = reinterpret_cast<const unsigned char*>(&given);
  if (std::any_of(bytes + sizeof given, bytes + size,
                  [](unsigned char byte) { return byte != 0; })) {
    return Error{Errc::unsupported, "handlers", "uses fields that require a newer library"};
  }
  return {};
}

// From here on, on_end is always called. Returns null if out of memory.
std::shared_ptr<capi::Callbacks> callbacks_of(const gossipod_handlers& given) {
  auto* const callbacks = new (std::nothrow) capi::Callbacks{given};
  if (callbacks != nullptr) return std::shared_ptr<capi::Callbacks>{callbacks};
  const capi::Callbacks ended{given};
  return nullptr;
}

Result<void> start(const gossipod_config& config, const gossipod_handlers* handlers,
                   gossipod_node** node) {
  Parts parts;
  std::shared_ptr<capi::Callbacks> callbacks;
  if (handlers != nullptr) {
    if (auto checked = check(*handlers); !checked) return checked;
    callbacks = callbacks_of(*handlers);
    if (callbacks == nullptr) return Error{Errc::system, {}, "out of memory"};
    if (handlers->on_event != nullptr) {
      parts.handler = std::make_shared<capi::EventCallback>(callbacks);
    }
    parts.observer = std::make_shared<capi::LogCallback>(callbacks);
  }
  const auto built = config.builder.build();
  if (!built) return built.error();
  // Nothing may fail after the node starts, because its first event waits for callbacks->begin().
  auto made = std::make_unique<gossipod_node>();
  auto started = Gossipod::start(*built, std::move(parts));
  if (!started) return started.error();
  made->begin(*std::move(started));
  *node = made.release();
  if (callbacks != nullptr) callbacks->begin();
  return {};
}

}  // namespace

gossipod_status gossipod_start(const gossipod_config* config, const gossipod_handlers* handlers,
                               gossipod_node** node, gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr && node != nullptr);
  *node = nullptr;
  return capi::answer(error, [&] { return start(*config, handlers, node); });
}

gossipod_status gossipod_join(gossipod_node* node, const char* const* seeds, size_t count,
                              int64_t longest, gossipod_status* each, gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  const gossipod_status status = capi::answer(error, [&]() -> Result<void> {
    const auto copies = capi::seeds_of(seeds, count);
    if (!copies) return copies.error();
    const auto joined = node->running().join(*copies, Duration{longest});
    if (!joined) return joined.error();
    for (std::size_t at = 0; each != nullptr && at < count; ++at) {
      const auto& refused = joined->seeds[at].error;
      each[at] = refused ? static_cast<gossipod_status>(refused->code) : GOSSIPOD_OK;
    }
    return {};
  });
  if (status != GOSSIPOD_OK && each != nullptr) std::fill_n(each, count, status);
  return status;
}

gossipod_status gossipod_set_seeds(gossipod_node* node, const char* const* seeds, size_t count,
                                   gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto copies = capi::seeds_of(seeds, count);
    return copies ? node->running().set_seeds(*copies) : copies.error();
  });
}

gossipod_status gossipod_leave(gossipod_node* node, int64_t longest, gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&] { return node->running().leave(Duration{longest}); });
}

gossipod_status gossipod_remove(gossipod_node* node, const char* member, size_t size,
                                gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto name = capi::member_of(member, size);
    return name ? node->running().remove(*name) : name.error();
  });
}

void gossipod_stop(gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  node->running().stop();
}

int32_t gossipod_is_running(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return node->running().is_running() ? 1 : 0;
}

int32_t gossipod_is_isolated(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return node->running().isolated() ? 1 : 0;
}

void gossipod_node_free(gossipod_node* node) { delete node; }

size_t gossipod_local_address(const gossipod_node* node, char* text, size_t room) {
  GOSSIPOD_ASSERT(node != nullptr && (text != nullptr || room == 0));
  if (room > 0) *text = '\0';
  return capi::call_or_default([&]() -> std::size_t {
    const gossipod::Endpoint endpoint = node->running().local_endpoint();
    if (endpoint.port == 0) return 0;  // a forked child has no address
    const std::string address = to_string(endpoint);
    capi::copy_text(address, text, room);
    return address.size();
  });
}
