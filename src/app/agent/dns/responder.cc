#include "app/agent/dns/responder.h"

#include <algorithm>
#include <utility>

#include "app/agent/catalog/limits.h"

namespace gossipod::app::agent::dns {
namespace {

std::size_t size_for(const Query& query, const Client& client) {
  if (client.tcp) return tcp_size;
  return std::clamp<std::size_t>(query.edns_size.value_or(0), udp_size_plain,
                                 client.remote.is_loopback() ? udp_size_loopback : udp_size_edns);
}

}  // namespace

Responder::Responder(const Directory& directory, Options options, std::uint32_t seed, Warn warn)
    : options_{std::move(options)},
      zone_{directory, options_, seed, std::move(warn)},
      answers_{options_.rate_limit},
      refusals_{client_limits::dns_refusals_per_second} {}

std::string Responder::respond(std::string_view packet, const Client& client,
                               Clock::time_point now) {
  using Verdict = RateLimiter::Verdict;
  const auto query = decode_query(packet);
  if (!query) return {};
  Response response{*query, size_for(*query, client)};
  Rcode rcode = allows(client) ? query->error : Rcode::refused;

  const Verdict verdict = admit(client, now);
  if (verdict != Verdict::answer) {
    ++counters_.rate_limited;
    return verdict == Verdict::drop ? std::string{} : std::move(response).finish(rcode, true);
  }

  if (rcode == Rcode::noerror) rcode = zone_.answer(*query, client.local, response);
  counters_.add(query->type, rcode);
  const bool incomplete = response.incomplete();
  if (incomplete && client.tcp) ++counters_.cut;
  return std::move(response).finish(rcode, incomplete && !client.tcp);
}

RateLimiter::Verdict Responder::admit(const Client& client, Clock::time_point now) {
  using Verdict = RateLimiter::Verdict;
  if (client.tcp) return Verdict::answer;
  if (!allows(client)) return refusals_.admit(client.remote, now);
  // A dropped query stalls a resolver for seconds. An empty response is no larger than the query,
  // so it amplifies nothing.
  const Verdict verdict = answers_.admit(client.remote, now);
  return verdict == Verdict::drop ? Verdict::truncate : verdict;
}

}  // namespace gossipod::app::agent::dns
