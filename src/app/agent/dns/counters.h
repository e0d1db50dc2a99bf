// Counters: queries by type and outcome.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

#include "app/agent/dns/query.h"

namespace gossipod::app::agent::dns {

class Counters {
 public:
  std::uint64_t rate_limited = 0;
  std::uint64_t cut = 0;  // answers that were too large even for TCP

  void add(DnsType type, Rcode rcode) {
    const std::size_t column = index_of(rcodes, rcode);
    ++counts_[column < typed_rcodes ? index_of(types, type) : other][column];
  }

  // Always visits the same (type, rcode) pairs, including those with a count of 0.
  template <class Visit>
  void for_each(const Visit& visit) const {
    for (std::size_t row = 0; row < types.size(); ++row) {
      for (std::size_t column = 0; column < (row == other ? rcodes.size() : typed_rcodes); ++column)
        visit(types[row].second, rcodes[column].second, counts_[row][column]);
    }
    visit(types[other].second, "limited", rate_limited);
  }

 private:
  static constexpr auto types = std::to_array<std::pair<DnsType, std::string_view>>({
      {DnsType::a, "A"},
      {DnsType::aaaa, "AAAA"},
      {DnsType::srv, "SRV"},
      {DnsType::txt, "TXT"},
      {DnsType::ptr, "PTR"},
      {DnsType::soa, "SOA"},
      {DnsType::ns, "NS"},
      {DnsType::any, "ANY"},
      {DnsType{}, "other"},
  });
  static constexpr std::size_t other = types.size() - 1;
  static constexpr auto rcodes = std::to_array<std::pair<Rcode, std::string_view>>({
      {Rcode::noerror, "NOERROR"},
      {Rcode::nxdomain, "NXDOMAIN"},
      {Rcode::servfail, "SERVFAIL"},
      {Rcode::refused, "REFUSED"},
      {Rcode::formerr, "FORMERR"},
      {Rcode::notimp, "NOTIMP"},
      {Rcode::badvers, "BADVERS"},
  });
  // The remaining codes are for queries that could not be parsed, so their type is "other".
  static constexpr std::size_t typed_rcodes = 4;

  // Returns the last index if `key` is not found.
  template <class Table, class Key>
  static std::size_t index_of(const Table& table, Key key) {
    std::size_t index = 0;
    while (index + 1 < table.size() && table[index].first != key) ++index;
    return index;
  }

  std::array<std::array<std::uint64_t, rcodes.size()>, types.size()> counts_{};
};

}  // namespace gossipod::app::agent::dns
