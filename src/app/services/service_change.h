// ServiceChange: a service appeared, changed its health or disappeared, on any member.
#pragma once

#include <gossipod/endpoint.h>

#include <optional>
#include <string>

#include "app/services/service_tag.h"

namespace gossipod::app {

struct ServiceChange {
  std::string node{};
  Endpoint address{};  // the member's IP address and the service's port, which may be 0
  std::string name{};
  std::optional<ServiceHealth> before{};  // nullopt: it is new
  std::optional<ServiceHealth> after{};   // nullopt: it was removed, or its member left

  [[nodiscard]] std::string_view before_name() const {
    return before ? health_name(*before) : "none";
  }
  [[nodiscard]] std::string_view after_name() const {
    return after ? health_name(*after) : "removed";
  }
};

}  // namespace gossipod::app
