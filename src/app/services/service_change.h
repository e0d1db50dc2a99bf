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
};

}  // namespace gossipod::app
