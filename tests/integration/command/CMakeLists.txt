# `gossipod node`, `run` and `demo`, as processes.
if(NOT GOSSIPOD_COMMAND)
  return()
endif()
set(command --command $<TARGET_FILE:gossipod_command>)
set(peer ${CMAKE_BINARY_DIR}/interop/peer)
add_dependencies(tests_integration gossipod_command)
add_dependencies(tests_interop gossipod_command)

gossipod_python_test(integration_command integration command_test.py ${command})
gossipod_python_test(integration_command_files integration command_files_test.py ${command})
gossipod_python_test(integration_command_seeds integration seeds_test.py ${command})
gossipod_python_test(integration_run integration run_test.py ${command})
gossipod_python_test(interop_demo interop command_test.py
  ${command} --guest ${peer} --serf "${GOSSIPOD_SERF}" --only Demo)
gossipod_python_test(interop_run interop run_test.py
  ${command} --peer ${peer} --serf "${GOSSIPOD_SERF}")
# A real DNS server that learns of the members late.
gossipod_python_test(interop_names interop names_test.py ${command})
gossipod_python_test(integration_run_fleet integration run_fleet_test.py ${command})
gossipod_python_test(interop_reference_examples interop reference_examples_test.py ${command})
gossipod_agent_test(interop_hosts interop hosts_test.py)
if(NOT GOSSIPOD_SANITIZE)
  set_property(TEST interop_hosts APPEND PROPERTY ENVIRONMENT
    GOSSIPOD_PYTHON=${GOSSIPOD_VENV_PYTHON}
    GOSSIPOD_PYTHON_PACKAGE=${PROJECT_BINARY_DIR}/python)
  add_dependencies(tests_interop gossipod_python)
endif()
