// HostTable: groups the other members by host, because a partition separates hosts.
//
// A host is an IP address. A tied member is on its agent's host, whatever its own address.
// A cluster on 127.0.0.1 or ::1 simulates one host per member.
#pragma once

#include <gossipod/member.h>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace gossipod::app::agent {

class HostTable {
 public:
  HostTable(std::string self, const Endpoint& own) : self_{std::move(self)}, own_{own} {}

  // A member that has left, or has announced its failure, is forgotten.
  void update(const Member& member, bool announced);

  [[nodiscard]] bool is_local(const Endpoint& endpoint, std::string_view metadata = {}) const;
  // Other hosts with a member that is alive or suspect, and those whose members are all dead.
  [[nodiscard]] std::size_t live_hosts() const { return live_.size(); }
  [[nodiscard]] std::size_t lost_hosts() const { return known_.size() - live_.size(); }
  [[nodiscard]] std::size_t live_members() const { return live_members_; }
  [[nodiscard]] bool has_local_peers() const { return local_members_ > 0; }
  // True if a member on another host is suspect or dead.
  [[nodiscard]] bool has_missing_members() const { return missing_members_ > 0; }
  // Up to `count` live members of different other hosts. Later calls continue with the next ones.
  [[nodiscard]] std::vector<std::string> next_remote(std::size_t count);

 private:
  struct Entry {
    Endpoint endpoint;
    std::string agent;  // that it is tied to
    MemberState state = MemberState::dead;
    std::string host{};  // empty for this agent's own

    [[nodiscard]] bool live() const { return state != MemberState::dead; }
  };
  [[nodiscard]] std::string host_of(const std::string& name, const Entry& entry) const;
  void count(const Entry& entry, bool add);

  const std::string self_;
  Endpoint own_;
  std::map<std::string, Entry> members_;
  std::map<std::string, std::size_t> known_, live_;     // members by host
  std::set<std::pair<std::string, std::string>> ties_;  // agent and member
  std::size_t live_members_ = 0;
  std::size_t local_members_ = 0;
  std::size_t missing_members_ = 0;
  std::string cursor_ = self_;
};

}  // namespace gossipod::app::agent
