// Tags and Serf options in a gossipod_config.
#include "capi/config.h"

#include <gossipod/assert.h>

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>
#include <variant>

#include "base/option_table.h"
#include "capi/failures.h"
#include "capi/serf/arguments.h"
#include "capi/texts.h"

namespace serf = gossipod::serf;

namespace {

using gossipod::options::Kind;
using gossipod::options::kind_of;
using gossipod::options::read_value;
using gossipod::options::Value;
using serf::Options;

bool is_allowed(std::uint64_t /*number*/) { return true; }
bool is_allowed(Duration time) { return time >= Duration{0}; }
bool is_allowed(const std::string& path) { return !path.contains('\0'); }

struct SerfOption {
  const char* name;
  Kind kind;
  bool (*set)(Options& options, const Value& value);  // false if the value is invalid
};

// `path` is the chain of member pointers from Options to the field.
template <auto... path>
constexpr SerfOption option(const char* name) {
  using T = std::remove_reference_t<decltype((std::declval<Options&>().*....*path))>;
  return {name, kind_of<T>, [](Options& options, const Value& value) {
            auto parsed = std::visit([](auto given) { return read_value<T>(given); }, value);
            if (!parsed || !is_allowed(*parsed)) return false;
            (options.*....*path) = *std::move(parsed);
            return true;
          }};
}

constexpr std::array serf_options{
    option<&Options::snapshot_path>("snapshot_path"),
    option<&Options::keyring_path>("keyring_path"),
    option<&Options::protocol>("protocol"),
    option<&Options::user_event_size_limit>("user_event_size_limit"),
    option<&Options::query_size_limit>("query_size_limit"),
    option<&Options::query_response_size_limit>("query_response_size_limit"),
    option<&Options::rejoin_after_leave>("rejoin_after_leave"),
    option<&Options::coordinates>("coordinates"),
    option<&Options::resolve_name_conflicts>("resolve_name_conflicts"),
    option<&Options::validate_node_names>("validate_node_names"),
    option<&Options::broadcast_timeout>("broadcast_timeout"),
    option<&Options::leave_propagate_delay>("leave_propagate_delay"),
    option<&Options::tombstone_timeout>("tombstone_timeout"),
    option<&Options::member_coalescing, &serf::Coalescing::period>("member_coalesce_period"),
    option<&Options::member_coalescing, &serf::Coalescing::quiescent>("member_quiescent_period"),
    option<&Options::user_coalescing, &serf::Coalescing::period>("user_coalesce_period"),
    option<&Options::user_coalescing, &serf::Coalescing::quiescent>("user_quiescent_period"),
};

const char* expectation(Kind kind) {
  if (kind == Kind::flag) return "must be true or false";
  if (kind == Kind::time) return "must be a duration of 0 or more, such as 200ms or 1.5s";
  return kind == Kind::number ? "must be a whole number in its range" : "must be a file name";
}

Result<void> set_serf_option(gossipod_config& config, const char* name, const Value& value) {
  if (name == nullptr) return Error{Errc::invalid_config, "option", "the pointer is NULL"};
  const auto* const found =
      std::ranges::find(serf_options, std::string_view{name}, &SerfOption::name);
  if (found == serf_options.end()) {
    return Error{Errc::invalid_config, name, "there is no such Serf option"};
  }
  Options options = config.serf.value_or(Options{});
  if (!found->set(options, value))
    return Error{Errc::invalid_config, name, expectation(found->kind)};
  config.serf = std::move(options);
  return {};
}

}  // namespace

gossipod_status gossipod_config_set_tag(gossipod_config* config, const char* key, size_t size,
                                        const char* value, size_t value_size,
                                        gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const gossipod_tag tag{{key, size}, {value, value_size}};
    const auto tags = capi::tags_of(&tag, 1);
    if (!tags) return tags.error();
    Options& options = config->serf ? *config->serf : config->serf.emplace();
    options.tags.insert_or_assign(tags->begin()->first, tags->begin()->second);
    return {};
  });
}

gossipod_status gossipod_config_set_serf(gossipod_config* config, const char* option,
                                         const char* text, size_t size, gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto given = capi::option_of(text, size, option != nullptr ? option : "option");
    return given ? set_serf_option(*config, option, *given) : given.error();
  });
}

gossipod_status gossipod_config_set_serf_number(gossipod_config* config, const char* option,
                                                int64_t value, gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr);
  return capi::answer(error, [&] { return set_serf_option(*config, option, value); });
}

const char* gossipod_config_serf_option(size_t index, const char** kind) {
  if (index >= serf_options.size()) return nullptr;
  if (kind != nullptr) *kind = name_of(serf_options[index].kind);
  return serf_options[index].name;
}

int64_t gossipod_config_serf_leave_timeout(const gossipod_config* config) {
  GOSSIPOD_ASSERT(config != nullptr);
  const auto timeout = config->serf ? config->serf->leave_timeout() : Options{}.leave_timeout();
  return std::chrono::nanoseconds{timeout}.count();
}
