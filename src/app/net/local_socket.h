// Unix sockets of the system's services: syslog's, and the service manager's.
#pragma once

#include <string_view>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

// @ stands for the zero byte of an abstract one. None: errno says why.
[[nodiscard]] runtime::Fd connect_local(std::string_view path, int type);

// sd_notify(3), if whoever started us has asked for it.
void tell_service_manager(std::string_view state);

}  // namespace gossipod::app
