#include "app/agent/dns/zone.h"

#include <gossipod/bytes.h>

#include <algorithm>
#include <set>
#include <utility>

#include "app/agent/dns/names.h"

namespace gossipod::app::agent::dns {
namespace {

constexpr std::uint16_t negative_ttl_max = 5;
constexpr std::size_t aliases_max = 4;  // in one answer

DnsType address_type(const Endpoint& endpoint) {
  return endpoint.is_v4() ? DnsType::a : DnsType::aaaa;
}

// These names exist even without members. Resolvers query them for QNAME minimization.
bool is_fixed_name(std::string_view name) {
  const auto key = relative_name(name, "tag");
  return name.empty() || name == "ns" || name == "node" || name == "addr" || name == "service" ||
         name == "_tcp" || name == "_tcp.service" || name == "_udp" || name == "_udp.service" ||
         (key && !key->contains('.'));
}

// RFC 1464.
std::string tag_text(std::string_view key, std::string_view value) {
  std::string text;
  for (const char c : key) text.append(c == '`' || c == '=' ? "`" : "").push_back(c);
  text += '=';
  for (const char c : value) text.append(c == '`' ? "`" : "").push_back(c);
  return text;
}

std::string character_strings(std::string_view text) {
  std::string data;
  do {
    const std::string_view part = text.substr(0, 255);
    data.append(1, static_cast<char>(part.size())).append(part);
    text.remove_prefix(part.size());
  } while (!text.empty());
  return data;
}

}  // namespace

// Writes the records for one query.
class Zone::Lookup {
 public:
  Lookup(Zone& zone, const Query& query, Response& response)
      : zone_{zone}, query_{query}, response_{response} {}

  // Follows aliases within the domain. The client's resolver follows the others.
  Rcode resolve(std::string name, const Endpoint& local) {
    std::set<std::string> aliases;
    while (const Address* const address = pick_host_name(name)) {
      if (!aliases.insert(name).second || aliases.size() > aliases_max) return Rcode::servfail;
      const std::string target = DnsReader{address->target}.name();
      const auto next = relative_name(target, zone_.options_.domain);
      if (!add_answer(cname_type, address->target) || !next || query_.type == cname_type)
        return Rcode::noerror;
      name = *next;
      asked_name_ = address->target;
      has_answer_ = false;
    }
    return forward(name, local);
  }

  Rcode forward(std::string_view name, const Endpoint& local) {
    HostGroup* const group = zone_.index_.find(name);
    const bool exists = group || is_fixed_name(name) || zone_.index_.has_names_below(name);
    if (exists && query_.type == DnsType::any) {
      add_hinfo();
    } else if (group) {
      add_members(name, *group);
    } else if (name.empty() && query_.type == DnsType::soa) {
      add_soa(Section::answer);
    } else if (name.empty() && query_.type == DnsType::ns) {
      add_answer(DnsType::ns, in_domain("ns"));
      add_glue(in_domain("ns"), local);
    } else if (name == "ns" && query_.type == address_type(local)) {
      add_answer(query_.type, as_text(local.address()));
    }
    if (!has_answer_ && zone_.directory_.incomplete() && depends_on_others(name, group))
      return Rcode::servfail;
    if (!has_answer_) add_soa(Section::authority);
    return exists ? Rcode::noerror : Rcode::nxdomain;
  }

  // This server does not own the reverse zones. It adds no SOA record, and refuses every name
  // except a member's address, so that the client asks its next server.
  Rcode reverse() {
    HostGroup* const group = zone_.index_.find(query_.name + '.');
    if (!group) return Rcode::refused;
    if (query_.type == DnsType::any) {
      add_hinfo();
    } else if (query_.type == DnsType::ptr) {
      add_shuffled(*group, [&](const Address& host, std::uint16_t) {
        return add_answer(DnsType::ptr, host.target);
      });
    }
    return Rcode::noerror;
  }

 private:
  // Whether a member that this agent cannot reach could supply the missing records.
  [[nodiscard]] bool depends_on_others(std::string_view name, HostGroup* group) const {
    if (group == nullptr) return !is_fixed_name(name);
    if (name.ends_with(".node") || name.ends_with(".addr")) return false;
    if (query_.type != DnsType::a && query_.type != DnsType::aaaa)
      return query_.type == DnsType::srv;
    // Clients ask for both families, and some discard the addresses of one if the other fails.
    return group->with_record(DnsType::a).empty() && group->with_record(DnsType::aaaa).empty();
  }

  // Returns null unless `name` is an alias. The names of RFC 2782 never are, because a cached alias
  // would hide their SRV records.
  const Address* pick_host_name(std::string_view name) {
    const DnsType type = query_.type;
    if (type != DnsType::a && type != DnsType::aaaa && type != cname_type) return nullptr;
    HostGroup* const group = zone_.index_.find(name);
    if (group == nullptr || (name.starts_with('_') && name.contains("._"))) return nullptr;
    const std::span<HostPort> hosts = group->with_record(cname_type);
    return hosts.empty() ? nullptr : hosts[zone_.random_() % hosts.size()].address;
  }

  void add_members(std::string_view name, HostGroup& group) {
    const DnsType type = query_.type;
    const bool is_node = name.ends_with(".node");
    if (type == DnsType::a || type == DnsType::aaaa) {
      add_shuffled(group, [&](const Address& host, std::uint16_t) {
        return add_answer(type, as_text(host.endpoint.address()));
      });
    } else if (type == DnsType::txt && is_node) {
      for (const auto& [key, value] : serf::tags_of(group.with_record(type).front().host->metadata))
        add_answer(type, character_strings(tag_text(key, value)));
    } else if (type == DnsType::srv && !is_node && !name.ends_with(".addr")) {
      add_services(group);
    }
  }

  // Targets are not compressed: RFC 2782 forbids it, and some resolvers reject the answer.
  void add_services(HostGroup& group) {
    constexpr std::size_t priority = 0, weight = 1;
    std::vector<std::pair<const Address*, std::size_t>> targets;
    std::string data;
    add_shuffled(group, [&](const Address& host, std::uint16_t port) {
      data.assign(dns_numbers({priority, weight, port})).append(host.target);
      if (!add_answer(DnsType::srv, data)) return false;
      if (!host.is_name) targets.emplace_back(&host, response_.size() - host.target.size());
      return true;
    });
    if (response_.incomplete()) return;
    for (const auto& [host, offset] : targets)
      add_glue(offset <= pointer_offset_max ? name_pointer(offset) : host->target, host->endpoint);
  }

  // Shuffles only as many records as fit, so the cost does not depend on the size of the group.
  template <class Add>
  void add_shuffled(HostGroup& group, Add add) {
    const std::span<HostPort> hosts = group.with_record(query_.type);
    for (std::size_t i = 0; i < hosts.size(); ++i) {
      std::uniform_int_distribution<std::size_t> pick{i, hosts.size() - 1};
      std::swap(hosts[i], hosts[pick(zone_.random_)]);
      if (!add(*hosts[i].address, hosts[i].port)) return;
    }
  }

  void add_soa(Section section) {
    constexpr std::uint32_t refresh = 3600, retry = 600, expire = 86400;
    const auto serial = static_cast<std::uint32_t>(zone_.directory_.served_epoch());
    const std::uint16_t ttl = std::min(zone_.options_.ttl_seconds, negative_ttl_max);
    std::string data = in_domain("ns") + in_domain("hostmaster");
    for (const std::uint32_t number : {serial, refresh, retry, expire, std::uint32_t{ttl}})
      data += dns_numbers({number >> 16, number & 0xFFFF});
    response_.add(section, domain(), DnsType::soa, ttl, data);
    has_answer_ = section == Section::answer;
  }

  void add_hinfo() {
    add_answer(DnsType::hinfo, character_strings("RFC8482") + character_strings(""));
  }

  bool add_answer(DnsType type, std::string_view data) {
    has_answer_ = true;
    return response_.add(Section::answer, asked_name_, type, zone_.options_.ttl_seconds, data);
  }

  void add_glue(std::string_view owner, const Endpoint& endpoint) {
    response_.add(Section::additional, owner, address_type(endpoint), zone_.options_.ttl_seconds,
                  as_text(endpoint.address()));
  }

  [[nodiscard]] std::string domain() const {
    return name_pointer(header_size + query_.name.size() - zone_.options_.domain.size());
  }
  [[nodiscard]] std::string in_domain(std::string_view label) const {
    return character_strings(label) + domain();
  }

  Zone& zone_;
  const Query& query_;
  Response& response_;
  std::string asked_name_ = name_pointer(header_size);
  bool has_answer_ = false;  // true even if the answer did not fit
};

Zone::Zone(const Directory& directory, const Options& options, std::uint32_t seed, Warn warn)
    : directory_{directory}, options_{options}, index_{options, std::move(warn)}, random_{seed} {}

Rcode Zone::answer(const Query& query, const Endpoint& local, Response& response) {
  const auto name = relative_name(query.name, options_.domain);
  const bool in_zone =
      name || relative_name(query.name, "in-addr.arpa") || relative_name(query.name, "ip6.arpa");
  const bool transfer = query.type == DnsType::axfr || query.type == DnsType::ixfr;
  if (!in_zone || !query.internet || transfer) return Rcode::refused;
  if (directory_.isolated()) return Rcode::servfail;
  index_.update(directory_);
  Lookup lookup{*this, query, response};
  return name ? lookup.resolve(std::string{*name}, local) : lookup.reverse();
}

}  // namespace gossipod::app::agent::dns
