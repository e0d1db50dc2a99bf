// The direct messages by which a tied member learns its drains from its agent. docs/wire.md has the
// format and the rules.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/services/service_tag.h"

namespace gossipod::app {

struct DrainMessage {
  enum class Kind : std::uint8_t { request, response, changed };

  Kind kind = Kind::request;
  std::uint64_t id = 0;  // a response repeats that of its request
  ServiceList list{};    // request: the member's services; response: what is drained of them
  std::string sender{};
  std::string tags_digest{};  // of a request; see fixed_tags_digest()

  friend bool operator==(const DrainMessage&, const DrainMessage&) = default;
};

// The entry that stands for `service` in a message. All invalid names share one.
[[nodiscard]] Service drain_entry(const Service& service);

// Covers the tags of a member that do not change with its health.
[[nodiscard]] std::string fixed_tags_digest(serf::Tags tags);

[[nodiscard]] std::string encode_drain_message(const DrainMessage& message);
[[nodiscard]] std::optional<DrainMessage> decode_drain_message(std::string_view text);

}  // namespace gossipod::app
