# Black-box tests of the agent's HTTP interface.
if(NOT GOSSIPOD_COMMAND)
  return()
endif()

gossipod_agent_test(integration_http integration http_test.py)
gossipod_agent_test(interop_http interop stock_test.py)
# These start many processes, which would starve other tests of CPU.
set_tests_properties(integration_http interop_http PROPERTIES RUN_SERIAL ON)

gossipod_test(integration_http_thread USES app LABELS integration threads SOURCES thread_test.cc)
