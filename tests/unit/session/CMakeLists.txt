gossipod_test(unit_session
  USES session
  LINKS gossipod_heap_calls
  SOURCES allocation_test.cc back_to_back_test.cc mismatch_test.cc packet_test.cc
          spare_buffers_test.cc stream_budget_test.cc stream_caps_test.cc stream_in_test.cc
          stream_life_test.cc
  LABELS unit)
