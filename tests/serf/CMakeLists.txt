gossipod_test(serf_layer
  USES cluster vectors
  SOURCES
    coordinates_test.cc delivery_test.cc events_test.cc keys_test.cc leave_test.cc members_test.cc
    message_age_test.cc node_test.cc old_events_test.cc queries_test.cc slow_reader_test.cc
    snapshot_test.cc state_test.cc wire_test.cc
  LABELS unit)
target_compile_definitions(serf_layer PRIVATE
  GOSSIPOD_RELEASED="${PROJECT_SOURCE_DIR}/tests/released")

if(GOSSIPOD_WITH_ASIO)
  gossipod_test(serf_sockets
    USES cluster
    SOURCES sockets_test.cc
    BODIES ${gossipod_bodies}
    LABELS integration threads)
  # g++ 12 does not see that Asio's coroutine frames are allocated by the class that frees them.
  target_compile_options(serf_sockets PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete>)
endif()

if(COMMAND gossipod_agent_test)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  gossipod_agent_test(serf_peers interop peers_test.py)
  gossipod_agent_test(serf_fleet interop fleet_test.py)
  set_tests_properties(serf_fleet PROPERTIES TIMEOUT 600 COST 100)
endif()
