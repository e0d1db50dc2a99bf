// SrvQuery: one DNS query for SRV records. c-ares 1.28 added a record interface and deprecated the
// functions that older versions have; this class hides the difference.
//
// Threads: the channel's thread only. Ownership: it must outlive the channel that it was sent on.
#pragma once

#include <ares.h>

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace gossipod::runtime {

struct SrvRecord {
  std::string host;
  std::uint16_t port = 0;
};

class SrvQuery {
 public:
  // Called once with a c-ares status, possibly before send() returns. It must not call c-ares.
  using Done = std::function<void(int status, const std::vector<SrvRecord>&)>;

  explicit SrvQuery(Done done) : done_{std::move(done)} {}
  SrvQuery(const SrvQuery&) = delete;
  SrvQuery& operator=(const SrvQuery&) = delete;

  // c-ares applies the search domains, unless the name ends with a dot.
  void send(ares_channel channel, const std::string& name);

 private:
  const Done done_;
};

}  // namespace gossipod::runtime
