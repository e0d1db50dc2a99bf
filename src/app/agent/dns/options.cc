#include "app/agent/dns/options.h"

#include <algorithm>
#include <format>

#include "app/agent/config/problems.h"
#include "app/agent/dns/names.h"
#include "base/text.h"

namespace gossipod::app::agent::dns {

Result<Options> Options::from(const Settings& settings) {
  using namespace std::chrono_literals;
  Problems problems;
  std::string domain = lower_case(settings.dns_domain);
  if (domain.ends_with('.')) domain.pop_back();
  // Leave room for the fallback name that is derived from an IPv6 address.
  const std::size_t longest = name_length_max - address_name(Endpoint{}).size() - 1;
  if (!is_valid_name(domain) || domain.size() > longest) {
    problems.add(settings.invalid(
        "dns_domain", std::format("{} must consist of labels of 1 to 63 letters, digits, - or "
                                  "_, and be at most {} bytes long",
                                  gossipod::quote(settings.dns_domain), longest)));
  }
  const Duration ttl = settings.dns_ttl;
  if (ttl < 0s || ttl > 60s || ttl % 1s != 0s)
    problems.add(settings.invalid("dns_ttl", "must be whole seconds from 0s to 60s"));
  if (settings.dns_service_tag.empty())
    problems.add(settings.invalid("dns_service_tag", "must name a tag"));
  if (settings.dns_port_tag.empty())
    problems.add(settings.invalid("dns_port_tag", "must name a tag"));

  Options options{domain, static_cast<std::uint16_t>(ttl / 1s), settings.dns_service_tag,
                  settings.dns_port_tag};
  options.rate_limit = static_cast<std::size_t>(settings.dns_rate_limit);
  for (const std::string& text : settings.dns_allow) {
    const auto network = Prefix::parse(text);
    if (!network) problems.add(settings.invalid("dns_allow", network.error().detail));
    if (network) options.allowed.push_back(*network);
  }
  if (!problems.empty()) return problems.error();
  return options;
}

bool Options::allows(const Endpoint& client) const {
  if (allowed.empty()) return client.is_loopback();
  return std::ranges::any_of(allowed, [&](const Prefix& each) { return each.contains(client); });
}

}  // namespace gossipod::app::agent::dns
