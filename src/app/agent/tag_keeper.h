// TagKeeper: serializes tag changes, and writes each to the tags file before gossiping it.
// It adds the services tag, whose changes neither wait for other changes nor reach the file.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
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
    // For a change that also replaces the services: the longest value of their new tag, and a
    // function that is called only if the change is accepted.
    std::optional<std::string> longest_services{};
    std::function<void()> on_accepted{};
  };

  // `file` may be empty. The `fixed` tags cannot be changed and are not written to it.
  // The node was started with with_services(options.tags, services).
  TagKeeper(asio::io_context& io, Serf& node, const serf::Options& options, serf::Tags fixed,
            std::string file, std::string services);

  [[nodiscard]] const serf::Tags& tags() const { return tags_; }  // without the services tag
  [[nodiscard]] serf::Tags tags_after(const Change& change) const;
  [[nodiscard]] std::uint8_t protocol() const { return protocol_; }
  void change(Change change);
  // Gossips `value` at once. Later tag changes must leave room for `longest`. An empty value
  // restores a services tag that the user has set.
  void set_services(std::string value, std::string longest, SerfAsync::Done<void> done);

 private:
  void start_change();
  void finish_change(const Result<void>& result);
  Result<void> store(const serf::Tags& tags);

  asio::io_context& io_;
  Serf& node_;
  std::uint8_t protocol_;
  serf::Tags tags_;
  serf::Tags fixed_;
  std::string file_;
  std::string services_;
  std::string longest_services_;
  std::deque<Change> changes_;
};

}  // namespace gossipod::app::agent
