# Platform and compiler support.
# The library needs POSIX; src/runtime/posix/system.h detects optional features.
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

set(gossipod_oldest_GNU 16)
set(gossipod_oldest_Clang 22)
if(CMAKE_CXX_COMPILER_VERSION VERSION_LESS "${gossipod_oldest_${CMAKE_CXX_COMPILER_ID}}")
  message(FATAL_ERROR "gossipod needs GCC ${gossipod_oldest_GNU} or Clang ${gossipod_oldest_Clang}"
    ", but ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}. See docs/building.md")
endif()
