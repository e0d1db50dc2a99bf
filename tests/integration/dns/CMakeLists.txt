# Tests of the DNS server as a process, and with third-party clients.
if(NOT GOSSIPOD_COMMAND)
  return()
endif()

gossipod_agent_test(interop_dns interop dns_test.py)
gossipod_agent_test(interop_failover interop failover_test.py)
# These start many processes, which would starve other tests of CPU.
set_tests_properties(interop_dns interop_failover PROPERTIES RUN_SERIAL ON)
