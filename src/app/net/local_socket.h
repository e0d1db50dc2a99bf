// Unix socket clients for system services: syslog and the service manager.
#pragma once

#include <string_view>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

// A leading @ denotes an abstract socket. On failure, returns an empty Fd and sets errno.
[[nodiscard]] runtime::Fd connect_local(std::string_view path, int type);

// Like sd_notify(3). Does nothing unless NOTIFY_SOCKET is set.
void notify_service_manager(std::string_view state);

}  // namespace gossipod::app
