#include "app/services/drain_message.h"

#include <algorithm>
#include <array>
#include <utility>

#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

// In the order of DrainMessage::Kind.
constexpr std::array<std::string_view, 3> drain_keywords{"gossipod_drains?",
                                                         "gossipod_drains=", "gossipod_drains!"};

}  // namespace

Service drain_entry(const Service& service) {
  // A role may be any text.
  return is_service_name(service.name) ? Service{service.name, service.port}
                                       : Service{"unnamed-role"};
}

std::string fixed_tags_digest(serf::Tags tags) {
  tags.erase(std::string{services_tag});
  tags.erase("health");
  std::string text;
  for (const auto& [key, value] : tags) text.append(key).append("=").append(value).append(",");
  return digest(text);
}

std::string encode_drain_message(const DrainMessage& message) {
  return std::string{drain_keywords.at(static_cast<std::size_t>(message.kind))} + ',' +
         std::to_string(message.id) + (message.tags_digest.empty() ? "" : "/") +
         message.tags_digest + ',' + encode_services(message.list) + ',' + message.sender;
}

std::optional<DrainMessage> decode_drain_message(std::string_view text) {
  constexpr std::size_t message_bytes_max = 4096;  // well above a name and a member's tags
  if (text.size() > message_bytes_max) return std::nullopt;
  const auto* keyword = std::ranges::find(drain_keywords, take_until(text, ','));
  if (keyword == drain_keywords.end()) return std::nullopt;
  std::string_view tags_digest = take_until(text, ',');
  const auto id = parse_number(take_until(tags_digest, '/'));
  auto list = decode_services(take_until(text, ','));
  if (!id || !list || text.empty()) return std::nullopt;
  return DrainMessage{static_cast<DrainMessage::Kind>(keyword - drain_keywords.begin()), *id,
                      *std::move(list), std::string{text}, std::string{tags_digest}};
}

}  // namespace gossipod::app
