// The services that a member advertises, and their encoding in one tag.
//
//   gossipod_svc=web:8080:p;api:9000:f;cron:0:m
//
// Each entry is a name, a port and one letter for the health. The entry "*" means that the host is
// in maintenance. Further fields of an entry are reserved for later versions and are skipped.
#pragma once

#include <gossipod/serf/types.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

inline constexpr std::string_view services_tag = "gossipod_svc";

enum class ServiceHealth : std::uint8_t { starting, passing, failing, maintenance };
[[nodiscard]] std::string_view health_name(ServiceHealth health);

// A member has at most one service with the same name, port and address.
struct Service {
  std::string name{};
  std::uint16_t port = 0;  // 0 if it has none
  ServiceHealth health = ServiceHealth::starting;
  std::string address{};  // empty: the member's own
  std::vector<std::string> tags{};

  friend bool operator==(const Service&, const Service&) = default;
};

struct ServiceList {
  std::vector<Service> services{};
  bool host_maintenance = false;

  friend bool operator==(const ServiceList&, const ServiceList&) = default;
};

// The length of the result does not depend on the health of the services.
[[nodiscard]] std::string encode_services(const ServiceList& list);
// Returns nullopt if any entry is malformed or repeated.
[[nodiscard]] std::optional<ServiceList> decode_services(std::string_view text);

// The names of the tags that describe one service without a check.
struct RoleTags {
  std::string_view service = "role";
  std::string_view port = "port";
};

struct MemberServices {
  std::vector<Service> services{};  // with the host's health applied
  // Maintenance for a drained host, failing for the tag health=failing, otherwise passing.
  ServiceHealth host = ServiceHealth::passing;
  bool malformed = false;  // the services tag was ignored
};

// All services of a member. The role tag adds one, unless the services tag has that name.
[[nodiscard]] MemberServices services_of(const serf::Tags& tags, RoleTags role = {});

// A DNS label of up to 63 lowercase letters, digits, "-" and "_", with a letter or digit at each
// end.
[[nodiscard]] bool is_service_name(std::string_view name);
inline constexpr std::string_view service_name_rule =
    "use up to 63 letters, digits, '-' and '_', with a letter or digit at each end";

// Accepts only digits, with a value from 1 to 65535.
[[nodiscard]] std::optional<std::uint16_t> parse_port(std::string_view text);

}  // namespace gossipod::app
