# Uses the installed embedding project. -DKIND selects the static or shared gossipod library.
cmake_minimum_required(VERSION 4.4)
project(third LANGUAGES CXX)
find_package(gossipod REQUIRED COMPONENTS ${KIND})
find_package(embedding REQUIRED)
add_executable(third main.cc)
target_link_libraries(third PRIVATE embedding::part)
