// TagKeeper: changes our tags one change at a time, in the tags file first.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <deque>
#include <string>
#include <vector>

namespace gossipod::app::agent {

class TagKeeper {
 public:
  struct Change {
    serf::Tags set{};
    std::vector<std::string> remove{};  // first
    SerfAsync::Done<void> done{};
  };

  // `file` may be empty. The `fixed` ones of `tags` outlast each change, and are in no file.
  TagKeeper(asio::io_context& io, Serf& node, serf::Tags tags, serf::Tags fixed, std::string file);

  [[nodiscard]] const serf::Tags& tags() const { return tags_; }
  void change(Change change);

 private:
  void begin_first();
  void end_first(const Result<void>& result);
  Result<void> keep(const serf::Tags& tags);

  asio::io_context& io_;
  Serf& node_;
  serf::Tags tags_;
  serf::Tags fixed_;
  std::string file_;
  std::deque<Change> changes_;
};

}  // namespace gossipod::app::agent
