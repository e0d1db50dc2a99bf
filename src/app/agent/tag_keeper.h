// TagKeeper: serializes tag changes, and writes each to the tags file before gossiping it.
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

namespace gossipod::app::agent {

[[nodiscard]] serf::Tags with_services(serf::Tags tags, const std::string& services);

class TagKeeper {
 public:
  struct Change {
    serf::Tags set{};
    std::vector<std::string> remove{};  // applied before `set`
    SerfAsync::Done<void> done{};
  };

  // `file` may be empty. The `fixed` tags cannot be changed and are not written to it.
  // The node was started with with_services(options.tags, services).
  TagKeeper(asio::io_context& io, Serf& node, const serf::Options& options, serf::Tags fixed,
            std::string file, std::string services);

  [[nodiscard]] const serf::Tags& tags() const { return tags_; }  // without the services tag
  [[nodiscard]] serf::Tags tags_after(const Change& change) const;
  [[nodiscard]] std::uint8_t protocol() const { return protocol_; }
  void change(Change change);
  // Replaces the tags and writes the file, if they leave room for `services`. Does not gossip.
  Result<void> store(const serf::Tags& tags, const std::string& services);
  // Gossips all tags at once. Later tag changes must leave room for `longest`.
  void set_services(std::string services, std::string longest, SerfAsync::Done<void> done);

 private:
  void start_change();
  void finish_change(const Result<void>& result);
  void gossip(SerfAsync::Done<void> done);

  asio::io_context& io_;
  Serf& node_;
  std::uint8_t protocol_;
  serf::Tags tags_;
  serf::Tags fixed_;
  std::string file_;
  std::string services_;
  std::string longest_services_;
  serf::Tags gossiped_ = with_services(tags_, services_);
  std::deque<Change> changes_;
};

}  // namespace gossipod::app::agent
