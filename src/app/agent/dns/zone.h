// Zone: looks up the records of a name.
#pragma once

#include <gossipod/endpoint.h>

#include <cstdint>
#include <random>

#include "app/agent/catalog/directory.h"
#include "app/agent/dns/member_index.h"
#include "app/agent/dns/options.h"
#include "app/agent/dns/response.h"

namespace gossipod::app::agent::dns {

class Zone {
 public:
  // Borrows `directory` and `options`. `seed` determines the order of records.
  Zone(const Directory& directory, const Options& options, std::uint32_t seed, Warn warn);

  // `query` must be valid. `local` is the address it was sent to.
  Rcode answer(const Query& query, const Endpoint& local, Response& response);

 private:
  class Lookup;

  const Directory& directory_;
  const Options& options_;
  MemberIndex index_;
  std::mt19937 random_;
};

}  // namespace gossipod::app::agent::dns
