// The output of `gossipod state`. Keys and values are escaped, unless a function says otherwise.
#pragma once

#include <cstdint>
#include <span>

#include "app/agent/rpc/messages.h"

namespace gossipod::app::client {

namespace rpc = agent::rpc;

enum class StateFormat : std::uint8_t { text, json };

// Writes the exact bytes of the record's first value, unless stdout is a terminal. Returns the
// exit code.
[[nodiscard]] int print_state_value(const rpc::StateRecord& record, StateFormat format);
void print_state_map(const rpc::StateRecord& record, StateFormat format);
void print_state_maps(std::span<const rpc::StateRecord> records, StateFormat format);
void print_state_stamp(const rpc::StateRecord& record, StateFormat format);
// `starts`: the record is the first one of its generation.
void print_state_change(const rpc::StateRecord& record, bool starts, StateFormat format);

}  // namespace gossipod::app::client
