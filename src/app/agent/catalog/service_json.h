// JSON encoding of service instances and their changes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/catalog/service_catalog.h"
#include "app/agent/view/view.h"
#include "app/text/event_json.h"

namespace gossipod::app::agent {

// The position of an instance in the sorted list. It need not exist any more.
struct ServiceCursor {
  std::string name{};
  std::string node{};
  std::uint16_t port = 0;
  std::string address{};

  // Reads the `next` field of a page.
  [[nodiscard]] static std::optional<ServiceCursor> parse(std::string_view text);
};

struct ServiceSelection {
  std::vector<std::string> names{};  // any of these, in any case; empty matches all
  bool all = false;                  // includes instances that are not passing
  std::optional<ServiceCursor> after{};
  std::size_t limit = SIZE_MAX;
  std::vector<std::string> tags{};  // all of these
};

struct ServicePage {
  std::string json;
  bool refused = false;  // it is empty, but the agent may lack members
};

// `event` is the id of the last event that the page reflects.
[[nodiscard]] ServicePage service_page(const ServiceCatalog& catalog,
                                       const ServiceSelection& selection, const std::string& event,
                                       const View& view);
[[nodiscard]] Json service_event_json(const ServiceChange& change);

}  // namespace gossipod::app::agent
