// Responder: the DNS server without sockets. It applies access control, rate and size limits.
#pragma once

#include <gossipod/endpoint.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "app/agent/dns/counters.h"
#include "app/agent/dns/rate_limiter.h"
#include "app/agent/dns/zone.h"

namespace gossipod::app::agent::dns {

struct Client {
  Endpoint remote;
  Endpoint local;  // the address the query was sent to
  bool tcp = false;
};

class Responder {
 public:
  // Borrows `directory`.
  Responder(const Directory& directory, Options options, std::uint32_t seed, Warn warn);
  Responder(const Responder&) = delete;
  Responder& operator=(const Responder&) = delete;

  // An empty result means that nothing is sent.
  [[nodiscard]] std::string respond(std::string_view packet, const Client& client,
                                    Clock::time_point now);
  [[nodiscard]] bool allows(const Client& client) const { return options_.allows(client.remote); }
  [[nodiscard]] const Counters& counters() const { return counters_; }

 private:
  RateLimiter::Verdict admit(const Client& client, Clock::time_point now);

  Options options_;
  Zone zone_;
  // Separate, so that refused clients cannot use up the limit of allowed ones in their network.
  RateLimiter answers_;
  RateLimiter refusals_;
  Counters counters_;
};

}  // namespace gossipod::app::agent::dns
