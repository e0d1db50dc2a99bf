# A user's project. -DKIND=shared or static chooses the library, -DSNIPPET one program's source.
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)
# Our headers have to be clean under the warnings of others, not only as "system headers".
set(CMAKE_NO_SYSTEM_FROM_IMPORTED ON)
add_compile_options(-Wall -Wextra -Wconversion $<$<BOOL:$ENV{GOSSIPOD_WERROR}>:-Werror>)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
find_package(gossipod 0.1 REQUIRED COMPONENTS ${KIND})

add_executable(consumer main.cc)
add_executable(snippet ${SNIPPET})
add_executable(strict strict.cc)
add_executable(throwing throwing.cc)
add_executable(machine ../../../../examples/own_machine.cc)
target_compile_options(strict PRIVATE -fno-exceptions -fno-rtti)
foreach(program consumer snippet strict throwing machine)
  target_link_libraries(${program} PRIVATE gossipod::gossipod)
endforeach()
