# Replaces the project's build in a copy of the tree: installs a command that is already built.
cmake_minimum_required(VERSION 4.4)
project(prebuilt NONE)

install(PROGRAMS gossipod DESTINATION bin)
install(FILES packaging/completion/_gossipod DESTINATION share/zsh/site-functions)
foreach(folder bash-completion fish man)
  install(DIRECTORY DESTINATION share/${folder})
endforeach()

set(GOSSIPOD_WITH_OUTLETS ON)  # read by the packaging of 0.18
include(cmake/systemd.cmake)
