// A reload whose result the sender learns: SIGHUP, with the name of a LocalInbox as its value.
//
// Unlike RPC, this needs neither the agent's address nor its token. Both are in the files that may
// have become invalid.
#pragma once

#include <gossipod/error.h>
#include <sys/signalfd.h>
#include <sys/types.h>

namespace gossipod::app {

// Blocks for up to 31 s.
[[nodiscard]] Result<void> request_reload(pid_t agent);
// Does nothing for a plain SIGHUP.
void answer_reload(const signalfd_siginfo& signal, const Result<void>& result);

}  // namespace gossipod::app
