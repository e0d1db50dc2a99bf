# `gossipod agent` and its clients, as processes.
if(NOT GOSSIPOD_COMMAND OR NOT GOSSIPOD_WITH_ASIO)
  return()
endif()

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
