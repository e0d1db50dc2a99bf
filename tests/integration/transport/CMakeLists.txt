# The TCP and TLS transports, on real processes.
if(NOT GOSSIPOD_COMMAND OR NOT GOSSIPOD_WITH_TLS)
  return()
endif()

add_executable(transport_c_member c_member.c)
target_link_libraries(transport_c_member PRIVATE gossipod_options gossipod_capi)
add_dependencies(tests_integration transport_c_member)

list(TRANSFORM gossipod_bodies PREPEND --transport= OUTPUT_VARIABLE backends)
gossipod_agent_test(integration_transport integration transport_test.py ${backends}
  --c-member=$<TARGET_FILE:transport_c_member>)
gossipod_agent_test(interop_transport_limits interop limits_test.py ${backends})
gossipod_agent_test(interop_transport_manual interop manual_test.py)
