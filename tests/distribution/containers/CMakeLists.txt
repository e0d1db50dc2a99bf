# The files in packaging/container, run in namespaces.
if(NOT GOSSIPOD_WITH_OUTLETS OR NOT GOSSIPOD_WITH_CARES)
  return()
endif()
set(Python3_EXECUTABLE /usr/bin/python3)  # the one that has Debian's python3-yaml

gossipod_agent_test(interop_containers interop container_test.py)
gossipod_agent_test(packages_kubernetes packages api_server_test.py)
set_tests_properties(packages_kubernetes PROPERTIES LABELS nightly TIMEOUT 900)
