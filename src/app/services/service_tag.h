// The services that a member advertises, and their encoding in one tag.
//
//   gossipod_svc=web:8080:p;api:9000:f;cron:0:m
//
// Each entry is a name, a port and one letter for the health. The entry "*" means that the host is
// in maintenance. An entry may have further fields, and unknown ones are skipped:
//
//   +v1+blue             the tags of the instance, percent-encoded
//   @10.0.0.9/80/p+v1    an instance of the same name at another address; "~" stands for ":"
//   -                    the entry itself is no instance
//   r                    the port is that of the role, so the reader's own port tag replaces it
//
// A name that has only other addresses gets the entry "NAME:0:s:-".
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/serf/types.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

inline constexpr std::string_view services_tag = "gossipod_svc";

// Empty if there is no such tag.
[[nodiscard]] std::string_view tag_value(const serf::Tags& tags, std::string_view name);
// "port=80,role=web"
[[nodiscard]] std::string tags_text(const serf::Tags& tags);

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
  std::string role{};  // the name of the entry with the field "r"

  friend bool operator==(const ServiceList&, const ServiceList&) = default;
};

// The length of the result does not depend on the health of the services.
[[nodiscard]] std::string encode_services(const ServiceList& list);
// Returns nullopt if any entry is malformed or repeated. Services with an address come last.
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
  Service role{};          // the name and port of the one that the role tags describe, if any
};

// All services of a member. The role tag adds one, unless the services tag has that name.
[[nodiscard]] MemberServices services_of(const serf::Tags& tags, RoleTags role = {});

// Clears each address that is the member's own. Of two instances that then coincide, the first
// stays.
void clear_own_address(std::vector<Service>& services, const Endpoint& member);
// Whether the service has all of these tags. Case is ignored, as in DNS.
[[nodiscard]] bool has_tags(const Service& service, std::span<const std::string> wanted);
// The service's address, or else the IP address of its member.
[[nodiscard]] std::string service_host(const Service& service, const Endpoint& member);
// "db.example:80", "[::1]:80"
[[nodiscard]] std::string host_with_port(const std::string& host, std::uint16_t port);

// A DNS label of up to 63 lowercase letters, digits, "-" and "_", with a letter or digit at each
// end.
[[nodiscard]] bool is_service_name(std::string_view name);
inline constexpr std::string_view service_name_rule =
    "use up to 63 letters, digits, '-' and '_', with a letter or digit at each end";

// Accepts only digits, with a value from 1 to 65535.
[[nodiscard]] std::optional<std::uint16_t> parse_port(std::string_view text);

}  // namespace gossipod::app
