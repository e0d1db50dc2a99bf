#include "capi/node.h"

#include <gossipod/assert.h>

#include <algorithm>
#include <cstddef>
#include <new>

#include "capi/calls.h"
#include "capi/config.h"
#include "capi/struct_size.h"
#include "capi/views.h"

using gossipod::Gossipod;
using gossipod::Parts;

namespace {

// From here on, on_end is always called. Returns null if out of memory.
std::shared_ptr<capi::Callbacks> callbacks_of(const gossipod_handlers& given) {
  auto* const callbacks = new (std::nothrow) capi::Callbacks{given};
  if (callbacks != nullptr) return std::shared_ptr<capi::Callbacks>{callbacks};
  const capi::Callbacks ended{given};
  return nullptr;
}

}  // namespace

Result<void> capi::start(const gossipod_config& config, const gossipod_handlers* handlers,
                         gossipod_node** node, const Starter& starter) {
  Parts parts;
  std::shared_ptr<capi::Callbacks> callbacks;
  if (handlers != nullptr) {
    if (auto checked = check_size(*handlers, "handlers", "gossipod_handlers"); !checked)
      return checked;
    callbacks = callbacks_of(*handlers);
    if (callbacks == nullptr) return Error{Errc::system, {}, "out of memory"};
    if (handlers->on_event != nullptr) {
      parts.handler =
          std::make_shared<EventCallback<EventHandler, EventView>>(callbacks, handlers->on_event);
    }
    parts.observer = callbacks;
  }
  const auto built = config.builder.build();
  if (!built) return built.error();
  auto made = std::make_unique<gossipod_node>();
  if (auto started = starter(*built, std::move(parts), callbacks, *made); !started) return started;
  *node = made.release();
  if (callbacks != nullptr) callbacks->begin();
  return {};
}

gossipod_status gossipod_start(const gossipod_config* config, const gossipod_handlers* handlers,
                               gossipod_node** node, gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr && node != nullptr);
  *node = nullptr;
  const auto starter = [config](const gossipod::Config& built, Parts parts, const auto&,
                                gossipod_node& made) -> Result<void> {
    if (config->serf) {
      return Error{Errc::invalid_config, "config",
                   "has tags or Serf options: use gossipod_serf_start"};
    }
    auto started = Gossipod::start(built, std::move(parts));
    if (!started) return started.error();
    made.begin(*std::move(started));
    return {};
  };
  return capi::answer(error, [&] { return capi::start(*config, handlers, node, starter); });
}

gossipod_status gossipod_join(gossipod_node* node, const char* const* seeds, size_t count,
                              int64_t longest, gossipod_status* each, gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::join(seeds, count, each, error, [node, longest](const auto& copies) {
    return node->running().join(copies, Duration{longest});
  });
}

gossipod_status capi::join(const char* const* seeds, std::size_t count, gossipod_status* each,
                           gossipod_error* error, const Joiner& joiner) noexcept {
  const gossipod_status status = capi::answer(error, [&]() -> Result<void> {
    const auto copies = capi::seeds_of(seeds, count);
    if (!copies) return copies.error();
    const auto joined = joiner(*copies);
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
  return capi::call(error, &Gossipod::set_seeds, plain(node),
                    checked(capi::seeds_of, seeds, count));
}

gossipod_status gossipod_leave(gossipod_node* node, int64_t longest, gossipod_error* error) {
  return capi::call(error, &Gossipod::leave, plain(node), Duration{longest});
}

gossipod_status gossipod_remove(gossipod_node* node, const char* member, size_t size,
                                gossipod_error* error) {
  return capi::call(error, &Gossipod::remove, plain(node), checked(capi::member_of, member, size));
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
