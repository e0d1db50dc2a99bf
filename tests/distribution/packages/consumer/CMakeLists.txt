# The README's program with the shared and with the static library, and the C example.
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES C CXX)

if(STATIC)
  find_package(gossipod REQUIRED COMPONENTS static)
else()
  find_package(gossipod REQUIRED)
endif()
add_executable(hello hello.cc)
target_link_libraries(hello gossipod::gossipod)
add_executable(member member.c)
target_link_libraries(member gossipod::gossipod)
