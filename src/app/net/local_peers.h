// LocalPeers: identifies the user at the other end of a TCP connection, as SO_PEERCRED does for a
// Unix socket. The agent's RPC and HTTP servers and the client commands base their trust on it.
//
// Threads: one at a time.
#pragma once

#include <sys/types.h>

#include <optional>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

class LocalPeers {
 public:
  LocalPeers();

  // Returns nullopt unless a process in this network namespace holds the other end, and its user is
  // known in this user namespace. A server holds its end only once it has accepted the connection.
  [[nodiscard]] std::optional<uid_t> user_of(int connection) const;

 private:
  runtime::Fd diagnostics_;  // kept open, so that lookups work when descriptors run out
  std::optional<uid_t> ambiguous_user_;
};

[[nodiscard]] bool is_root_or_self(std::optional<uid_t> user);

}  // namespace gossipod::app
