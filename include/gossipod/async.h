// Async: those calls of Gossipod that wait, as calls that do not: each takes a function that is
// told the outcome, once. It is what gossipod/asio.h stands on; use it for another kind of loop.
//
// Threads: any. The outcome is told in the middle of things: mostly on the protocol's thread,
// sometimes within the call or on the thread that asks to stop. So be quick, do not throw, do not
// call the node: pass it on to where you want it. Ownership: nothing here keeps the node running.
// Time: there is none: ask `cancel` to stop when you have waited enough; the outcome is `cancelled`
// then, and the operation may still complete. `stopped`: the node has stopped.
#pragma once

#include <gossipod/gossipod.h>

#include <cstdint>
#include <functional>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::inline v0 {

class GOSSIPOD_EXPORT Async {
 public:
  template <class T>
  using Done = std::function<void(Result<T>)>;
  using Keys = std::vector<std::vector<std::uint8_t>>;  // the primary key first

  // JoinOptions::longest does not count here: without a seed that answers it may take minutes.
  static void join(const Gossipod& node, std::span<const std::string> seeds,
                   const JoinOptions& options, Done<JoinReport> done);
  static void leave(const Gossipod& node, std::stop_token cancel, Done<void> done);
  static void send(const Gossipod& node, std::string_view member, std::string_view data,
                   std::stop_token cancel, Done<void> done);
  static void send_reliable(const Gossipod& node, std::string_view member, std::string_view data,
                            std::stop_token cancel, Done<void> done);
  static void broadcast(const Gossipod& node, std::string_view data, std::stop_token cancel,
                        Done<void> done);
  static void broadcast_within(const Gossipod& node, std::string_view data, Duration longest,
                               const std::stop_token& cancel, Done<void> done);
  static void set_metadata(const Gossipod& node, std::string_view metadata, std::stop_token cancel,
                           Done<void> done);
  static void update_state(const Gossipod& node, const StateBatch& batch,
                           const std::stop_token& cancel, Done<Stamp> done);
  static void sync_state(const Gossipod& node, const std::stop_token& cancel, Done<void> done);
  static void ping(const Gossipod& node, std::string_view member, std::stop_token cancel,
                   Done<Duration> done);
  // Also one that is forgotten.
  static void ping_at(const Gossipod& node, std::string_view member, const Endpoint& at,
                      std::stop_token cancel, Done<Duration> done);
  // Like ping(), but also over TCP, as the failure detector does. Waits for one probing interval.
  static void probe(const Gossipod& node, std::string_view member, const std::stop_token& cancel,
                    Done<Duration> done);
  // The next event, each to one who waits, in order. unsupported: a handler takes them.
  static void next_event(const Gossipod& node, std::stop_token cancel, Done<Event> done);
  // As Gossipod::wait_until; `holds` runs on the protocol's thread.
  static void wait_until(const Gossipod& node, std::function<bool(const Members&)> holds,
                         std::stop_token cancel, Done<Members> done);

  // Like join(), but ends after `timeout` with the same result as Gossipod::join.
  static void join_within(const Gossipod& node, std::span<const std::string> seeds,
                          const JoinOptions& options, Duration timeout, Done<JoinReport> done);
  // Like the same functions of Gossipod. The arguments are copied.
  static void fail(const Gossipod& node, std::string_view by, const std::stop_token& cancel,
                   Done<void> done);
  static void remove(const Gossipod& node, std::string_view member, const std::stop_token& cancel,
                     Done<void> done);
  static void send_to(const Gossipod& node, const Endpoint& to, std::string_view data,
                      const std::stop_token& cancel, Done<void> done);
  static void add_key(const Gossipod& node, Bytes key, const std::stop_token& cancel,
                      Done<void> done);
  static void use_key(const Gossipod& node, Bytes key, const std::stop_token& cancel,
                      Done<void> done);
  static void remove_key(const Gossipod& node, Bytes key, const std::stop_token& cancel,
                         Done<void> done);
  static void keys(const Gossipod& node, const std::stop_token& cancel, Done<Keys> done);
};

}  // namespace gossipod::inline v0
