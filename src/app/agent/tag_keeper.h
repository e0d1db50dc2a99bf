// TagKeeper: serializes tag changes, and writes each to the tags file before gossiping it.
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

class TagKeeper {
 public:
  struct Change {
    serf::Tags set{};
    std::vector<std::string> remove{};  // applied before `set`
    SerfAsync::Done<void> done{};
  };

  // `file` may be empty. The `fixed` tags cannot be changed and are not written to it.
  TagKeeper(asio::io_context& io, Serf& node, const serf::Options& options, serf::Tags fixed,
            std::string file);

  [[nodiscard]] const serf::Tags& tags() const { return tags_; }
  void change(Change change);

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
  std::deque<Change> changes_;
};

}  // namespace gossipod::app::agent
