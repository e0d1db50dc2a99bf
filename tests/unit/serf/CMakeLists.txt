gossipod_test(unit_serf
  USES cluster vectors
  SOURCES
    coordinates_test.cc delivery_test.cc events_test.cc keys_test.cc leave_test.cc members_test.cc
    message_age_test.cc node_test.cc old_events_test.cc queries_test.cc seeds_test.cc
    slow_reader_test.cc snapshot_test.cc state_test.cc stats_test.cc transport_test.cc
    wire_test.cc
  LABELS unit)
target_compile_definitions(unit_serf PRIVATE
  GOSSIPOD_RELEASED="${PROJECT_SOURCE_DIR}/tests/released")
