// TagKeeper: serializes tag changes, and stores each before gossiping it.
// It adds the services tag, whose changes neither wait for other changes nor reach the file.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "app/agent/config/tag_store.h"

namespace gossipod::app::agent {

[[nodiscard]] serf::Tags with_services(serf::Tags tags, const std::string& services);

class TagKeeper {
 public:
  struct Change {
    serf::Tags set{};
    std::vector<std::string> remove{};  // applied before `set`
    SerfAsync::Done<void> done{};
  };

  // The `fixed` tags cannot be changed and are not stored.
  // The node was started with with_services(options.tags, services).
  TagKeeper(asio::io_context& io, Serf& node, const serf::Options& options, serf::Tags fixed,
            const Settings& settings, std::string services);

  [[nodiscard]] const serf::Tags& tags() const { return tags_; }  // without the services tag
  // What a reload with these configured tags would leave.
  [[nodiscard]] StoredTags reconfigured(const serf::Tags& configured) const;
  [[nodiscard]] const serf::Tags& configured() const { return configured_; }
  [[nodiscard]] std::uint8_t protocol() const { return protocol_; }
  void change(Change change);
  // Replaces and stores the tags, if they leave room for `services`. Does not gossip.
  Result<void> store(const StoredTags& next, const std::string& services);
  // Gossips all tags at once. Later tag changes must leave room for `longest`.
  void set_services(std::string services, std::string longest, SerfAsync::Done<void> done);

 private:
  [[nodiscard]] serf::Tags tags_after(const Change& change) const;
  void start_change();
  void finish_change(const Result<void>& result);
  void gossip(SerfAsync::Done<void> done);

  asio::io_context& io_;
  Serf& node_;
  std::uint8_t protocol_;
  serf::Tags tags_;
  serf::Tags fixed_;
  serf::Tags configured_;
  TagStore store_;
  std::string services_;
  std::string longest_services_;
  serf::Tags gossiped_ = with_services(tags_, services_);
  std::deque<Change> changes_;
};

}  // namespace gossipod::app::agent
