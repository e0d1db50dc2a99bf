// Seeds: the addresses that join() was given, as people write them, and where they lead: to an
// endpoint, or to a name that has to be looked up:
//   host:port, dns+host:port          a host
//   dnssrv+_name._proto.domain        a service, see runtime::NameOf
//   dnssrvnoa+_name._proto.domain     the same, by host
// as Thanos, Mimir and Loki write them. Any of these may end in "+self", see JoinReport.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/error.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "runtime/resolver/resolver.h"

namespace gossipod::cluster {

struct Place {
  std::string host;   // to be looked up; empty: the endpoint is known
  Endpoint endpoint;  // of a name, only the port; 0: what the service says
  runtime::NameOf name_of = runtime::NameOf::host;
  friend bool operator==(const Place&, const Place&) = default;
};

struct Seed {
  std::string address;  // as given
  std::string name;     // the member expected there; may be empty
  Result<Place> place;
  bool may_be_self = false;
};

// invalid_address: neither "[name/]host", "[name/]host:port" nor "[name/][v6]:port", the host
// perhaps with one of the above before it.
[[nodiscard]] Seed parse_seed(std::string_view address, std::uint16_t default_port);

}  // namespace gossipod::cluster
