# Sessions are played by doubles here, so nothing above wire is linked.
set(sources deadline_heap_test.cc driver_test.cc entropy_test.cc reactor/alarm_clock_test.cc
            reactor/handler_memory_test.cc sockets/lingerers_test.cc sockets/segmentation_test.cc
            sender_clock_test.cc sockets/sleep_test.cc)
if(GOSSIPOD_WITH_ASIO)
  list(APPEND sources sockets/arrival_age_test.cc reactor/asio_face_test.cc steady_state_test.cc)
endif()
if(GOSSIPOD_WITH_IO_URING)
  list(APPEND sources io_uring/buffer_pool_test.cc)
endif()
gossipod_test(unit_runtime
  USES wire
  LINKS gossipod_runtime_objects gossipod_heap_calls Threads::Threads
  SOURCES ${sources}
  LABELS unit)
if(GOSSIPOD_WITH_IO_URING)
  target_compile_definitions(unit_runtime PRIVATE GOSSIPOD_TEST_IO_URING)
endif()

# Builds src/runtime/posix twice: with this system's features, and with the POSIX fallbacks.
set(runtime ../../../src/runtime)
foreach(way own plain)
  gossipod_test(unit_posix_${way}
    USES base
    SOURCES posix/posix_test.cc
            ${runtime}/sockets/address.cc ${runtime}/sockets/routes.cc
            ${runtime}/posix/arrival_stamps.cc ${runtime}/posix/batches.cc
            ${runtime}/posix/netlink_routes.cc ${runtime}/posix/new_socket.cc
            ${runtime}/posix/plain_routes.cc ${runtime}/posix/entropy.cc
            ${runtime}/posix/ready_flag.cc ${runtime}/posix/segments.cc
            ${runtime}/posix/sleep_time.cc
            ${runtime}/posix/fork_guard.cc ${runtime}/posix/fork_mark.cc
    LABELS unit)
endforeach()
target_compile_definitions(unit_posix_plain PRIVATE GOSSIPOD_PLAIN_POSIX)
