# A project without C++ that links the static library.
cmake_minimum_required(VERSION 4.4)
project(c_consumer LANGUAGES C)
find_package(gossipod REQUIRED COMPONENTS static)
add_executable(member ../../../../examples/member.c)
target_link_libraries(member PRIVATE gossipod::gossipod)
