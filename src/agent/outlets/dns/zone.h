// Zone: which records a name has.
#pragma once

#include <gossipod/endpoint.h>

#include <cstdint>
#include <random>

#include "agent/outlets/directory.h"
#include "agent/outlets/dns/member_index.h"
#include "agent/outlets/dns/options.h"
#include "agent/outlets/dns/response.h"

namespace gossipod::agent::outlets::dns {

class Zone {
 public:
  // Borrows the first two. `seed` is for the order of records.
  Zone(const Directory& directory, const Options& options, std::uint32_t seed, Warn warn);

  // `query` has no error, and was sent to `local`.
  Rcode answer(const Query& query, const Endpoint& local, Response& response);

 private:
  class Lookup;

  const Directory& directory_;
  const Options& options_;
  MemberIndex index_;
  std::mt19937 random_;
};

}  // namespace gossipod::agent::outlets::dns
