# Tests of the DNS server: without sockets, as a process, and with third-party clients.
if(NOT TARGET gossipod_command OR NOT GOSSIPOD_WITH_OUTLETS)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)

set(sources protocol_test.cc rate_limiter_test.cc)
set(links "")
if(GOSSIPOD_WITH_CARES)
  list(APPEND sources zone_test.cc)
  set(links PkgConfig::cares)
endif()
gossipod_test(unit_dns USES app LABELS unit SOURCES ${sources} LINKS ${links})
gossipod_agent_test(interop_dns interop dns_test.py)
gossipod_agent_test(interop_failover interop failover_test.py)
# These start many processes, which would starve other tests of CPU.
set_tests_properties(interop_dns interop_failover PROPERTIES RUN_SERIAL ON)
