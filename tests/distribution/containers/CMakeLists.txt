# The files in packaging/container, run in namespaces.
if(NOT GOSSIPOD_COMMAND OR NOT GOSSIPOD_WITH_CARES)
  return()
endif()
set(Python3_EXECUTABLE ${GOSSIPOD_VENV_PYTHON})  # has PyYAML
add_dependencies(tests_interop gossipod_venv)
add_dependencies(tests_packages gossipod_venv)

gossipod_agent_test(interop_containers interop container_test.py)
gossipod_agent_test(packages_kubernetes packages api_server_test.py)
set_tests_properties(packages_kubernetes PROPERTIES LABELS nightly TIMEOUT 900)
