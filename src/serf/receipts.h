// Receipts: makes the datagrams that answer a query survive packet loss. The query's source
// confirms each ack, response and notice, and their sender repeats them until then.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>

#include "serf/context.h"
#include "serf/messages.h"

namespace gossipod::serf {

class Receipts {
 public:
  explicit Receipts(Context& context) : context_{context} {}

  // Sends a reply, and repeats it until its receipt arrives or `deadline` passes.
  void send(QueryResponse reply, const Member& source, TimePoint deadline);
  void confirm(const QueryResponse& reply, const Member& sender);
  void take(const QueryResponse& receipt) { unconfirmed_.erase(key_of(receipt)); }

 private:
  static constexpr std::uint32_t kind_flags = QueryResponse::is_ack | QueryResponse::is_notice;
  using Key = std::tuple<LamportTime, std::uint32_t, std::uint32_t>;  // the query, and kind_flags
  struct Unconfirmed {
    std::string source;
    Endpoint endpoint;
    std::string message;
    TimePoint deadline;
    unsigned copies = 0;
  };

  [[nodiscard]] static Key key_of(const QueryResponse& reply);
  void transmit(const Key& key);

  Context& context_;
  std::map<Key, Unconfirmed> unconfirmed_;
};

}  // namespace gossipod::serf
