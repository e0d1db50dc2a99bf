# Builds src/runtime/posix twice: with this system's features, and with the POSIX fallbacks.
set(runtime ../../src/runtime)
foreach(way own plain)
  gossipod_test(unit_posix_${way}
    USES base
    SOURCES posix_test.cc
            ${runtime}/fork_mark.cc ${runtime}/sockets/address.cc ${runtime}/sockets/routes.cc
            ${runtime}/posix/arrival_stamps.cc ${runtime}/posix/batches.cc
            ${runtime}/posix/netlink_routes.cc ${runtime}/posix/new_socket.cc
            ${runtime}/posix/plain_routes.cc ${runtime}/posix/random_bytes.cc
            ${runtime}/posix/ready_flag.cc ${runtime}/posix/sleep_time.cc
            ${runtime}/posix/fork_guard.cc ${runtime}/posix/wipe_on_fork.cc
    LABELS unit)
endforeach()
target_compile_definitions(unit_posix_plain PRIVATE GOSSIPOD_PLAIN_POSIX)

# Other systems. The nightly tools/ports.sh covers more.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME tool_systems
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/systems_test.py ${CMAKE_COMMAND})
set_tests_properties(tool_systems PROPERTIES LABELS tool)
