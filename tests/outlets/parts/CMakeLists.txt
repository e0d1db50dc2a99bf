# In-process tests of the service discovery components and their library support.
if(NOT GOSSIPOD_WITH_OUTLETS)
  return()
endif()
gossipod_test(unit_outlets USES app LABELS unit
  SOURCES history_test.cc monitoring_test.cc reach_test.cc requests_test.cc)
gossipod_test(outlets_thread USES app LABELS integration threads SOURCES thread_test.cc)
