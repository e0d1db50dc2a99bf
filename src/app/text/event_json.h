// Membership events as JSON, for `gossipod node --json` and the agent's event stream.
#pragma once

#include <gossipod/event.h>
#include <gossipod/join.h>
#include <gossipod/serf/types.h>
#include <nlohmann/json.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace gossipod::app {

using Json = nlohmann::ordered_json;

[[nodiscard]] double epoch_seconds(std::chrono::system_clock::time_point time);
// Sets "kind", and the time as "t".
[[nodiscard]] Json json_of_kind(std::string_view kind);
// Invalid UTF-8 is replaced, so that every line is valid JSON.
[[nodiscard]] std::string json_line(const Json& json);

// Stores the bytes under `name` if they are UTF-8, else under `name`_hex.
void set_bytes(Json& into, const std::string& name, const std::string& bytes);
void set_member(Json& into, const char* name, const Member& member);

// A longer message is represented only by its size and hash.
[[nodiscard]] Json event_json(const Event& event, std::size_t data_bytes_max = SIZE_MAX);
[[nodiscard]] Json user_event_json(const serf::Event& event);
[[nodiscard]] Json seeds_json(const JoinReport& report);

}  // namespace gossipod::app
