# The agent's RPC and its client commands. tests/interop/latest.sh runs the client libraries.
if(NOT GOSSIPOD_COMMAND)
  return()
endif()

gossipod_agent_test(integration_rpc integration own_agent_test.py)
gossipod_agent_test(interop_serf_command interop serf_command_test.py)
gossipod_agent_test(interop_local_users interop users_test.py)
