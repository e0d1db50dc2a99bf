# Platform support. The library needs POSIX; src/runtime/posix/system.h detects optional features.
if(CMAKE_SYSTEM_NAME STREQUAL "Windows")
  message(FATAL_ERROR "gossipod does not run on Windows: it needs POSIX sockets")
endif()

set(gossipod_command_default ${PROJECT_IS_TOP_LEVEL})
if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(gossipod_command_default OFF)
  if(GOSSIPOD_COMMAND)
    message(FATAL_ERROR "gossipod: the command runs only on Linux, because it uses signalfd. "
      "To build just the library, set -DGOSSIPOD_COMMAND=OFF")
  endif()
endif()
