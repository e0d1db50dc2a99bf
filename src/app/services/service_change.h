// ServiceChange: a service appeared, changed its health or tags, or disappeared, on any member.
#pragma once

#include <gossipod/endpoint.h>

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "app/services/service_tag.h"

namespace gossipod::app {

struct ServiceChange {
  // Identifies the instance: name, node, port and host.
  using Key = std::tuple<std::string, std::string, std::uint16_t, std::string>;

  std::string node{};
  Endpoint address{};  // the member's IP address and the service's port, which may be 0
  std::string name{};
  std::optional<ServiceHealth> before{};  // nullopt: it is new
  std::optional<ServiceHealth> after{};   // nullopt: it was removed, or its member left
  std::vector<std::string> tags_before{};
  std::vector<std::string> tags_after{};
  std::string service_address{};  // empty: the member's own

  // Where clients reach the instance: an IP address or a host name.
  [[nodiscard]] std::string host() const {
    return service_address.empty() ? ip_to_string(address) : service_address;
  }
  // A removed instance keeps its last tags.
  [[nodiscard]] const std::vector<std::string>& tags() const {
    return after ? tags_after : tags_before;
  }

  [[nodiscard]] Key key() const { return {name, node, address.port, host()}; }
  // `later` has the same key.
  void merge(const ServiceChange& later) {
    after = later.after;
    tags_after = later.tags_after;
  }
  [[nodiscard]] bool is_empty() const { return before == after && tags_before == tags_after; }

  [[nodiscard]] std::string_view before_name() const {
    return before ? health_name(*before) : "none";
  }
  [[nodiscard]] std::string_view after_name() const {
    return after ? health_name(*after) : "removed";
  }
};

}  // namespace gossipod::app
