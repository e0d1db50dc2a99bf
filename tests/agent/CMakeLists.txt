# `gossipod agent` and its clients, as processes.
if(NOT TARGET gossipod_command OR NOT GOSSIPOD_WITH_ASIO)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)

# gossipod_agent_test(name label script.py arguments...): agents.py finds the command.
function(gossipod_agent_test name label script)
  add_test(NAME ${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 300 LABELS ${label} SKIP_RETURN_CODE 77
    ENVIRONMENT GOSSIPOD_COMMAND=$<TARGET_FILE:gossipod_command>)
  add_dependencies(tests_${label} gossipod_command)
endfunction()

gossipod_agent_test(integration_agent integration agent_test.py)
gossipod_agent_test(integration_agent_services integration service_test.py)
gossipod_agent_test(integration_failed_leave integration leave_test.py)
gossipod_agent_test(integration_node_state integration node_state_test.py)
gossipod_agent_test(integration_agent_seeds integration seed_test.py
  $<$<BOOL:${GOSSIPOD_WITH_OUTLETS}>:--http>)
gossipod_agent_test(interop_agent_differential interop differential_test.py)
gossipod_agent_test(interop_agent_drop_in interop drop_in_test.py)
gossipod_agent_test(interop_agent_deployment interop deployment_test.py)
gossipod_agent_test(interop_agent_mdns interop mdns_test.py)
if(GOSSIPOD_WITH_CARES)
  gossipod_agent_test(interop_agent_srv interop srv_test.py)
endif()
