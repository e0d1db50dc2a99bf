#include "capi/config.h"

#include <gossipod/assert.h>

#include "base/option_table.h"
#include "capi/failures.h"
#include "capi/keys.h"
#include "capi/texts.h"
#include "runtime/posix/keyring_file.h"

using gossipod::Errc;
using gossipod::Error;
using gossipod::Result;
namespace capi = gossipod::capi;

namespace {

Result<void> set_option(gossipod_config& config, const char* name,
                        const gossipod::options::Value& value) {
  const auto* const option = gossipod::options::find(name);
  if (option == nullptr) return Error{Errc::invalid_config, name, "there is no such option"};
  return option->set(config.builder, value);
}

}  // namespace

gossipod_config* gossipod_config_new(void) {
  return capi::call_or_default([] { return new gossipod_config; });
}

void gossipod_config_free(gossipod_config* config) { delete config; }

gossipod_status gossipod_config_set(gossipod_config* config, const char* option, const char* text,
                                    size_t size, gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    if (option == nullptr) return Error{Errc::invalid_config, "option", "the pointer is NULL"};
    const auto given = capi::option_of(text, size, option);
    if (!given) return given.error();
    return set_option(*config, option, *given);
  });
}

gossipod_status gossipod_config_set_number(gossipod_config* config, const char* option,
                                           int64_t value, gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    if (option == nullptr) return Error{Errc::invalid_config, "option", "the pointer is NULL"};
    return set_option(*config, option, value);
  });
}

gossipod_status gossipod_config_add_key(gossipod_config* config, const gossipod_key* key,
                                        gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto bytes = capi::key_of(key);
    if (!bytes) return bytes.error();
    config->builder.with_key(*bytes);
    return {};
  });
}

gossipod_status gossipod_config_check(const gossipod_config* config, gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    auto built = config->builder.build();
    if (!built) return built.error();
    if (!config->serf) return {};
    return gossipod::runtime::read_keyring_file(config->serf->keyring_path, built->keys);
  });
}

const char* gossipod_config_option(size_t index, const char** kind) {
  const auto all = gossipod::options::all();
  if (index >= all.size()) return nullptr;
  if (kind != nullptr) *kind = name_of(all[index].kind);
  return all[index].name;
}
