// SourceAliases: the addresses from which members' datagrams arrive if NAT or a UDP proxy changes
// them. They identify the sender of a datagram, and are never used as a destination or for access
// control.
//
// Bounded: the alias that was confirmed longest ago is evicted.
#pragma once

#include <gossipod/endpoint.h>

#include <algorithm>
#include <cstddef>
#include <vector>

namespace gossipod::swim {

class SourceAliases {
 public:
  void add(const Endpoint& source, const Endpoint& member) {
    std::erase_if(aliases_, [&](const Alias& one) { return one.source == source; });
    if (aliases_.size() == aliases_max) aliases_.erase(aliases_.begin());
    aliases_.push_back({source, member});
  }
  void forget(const Endpoint& member) {
    std::erase_if(aliases_, [&](const Alias& one) { return one.member == member; });
  }

  [[nodiscard]] bool empty() const { return aliases_.empty(); }
  // Returns the address of the member that sends from `source`, or else `source` itself.
  [[nodiscard]] Endpoint resolve(const Endpoint& source) const {
    const auto found = std::ranges::find(aliases_, source, &Alias::source);
    return found != aliases_.end() ? found->member : source;
  }

 private:
  static constexpr std::size_t aliases_max = 256;

  struct Alias {
    Endpoint source;
    Endpoint member;
  };

  std::vector<Alias> aliases_;
};

}  // namespace gossipod::swim
