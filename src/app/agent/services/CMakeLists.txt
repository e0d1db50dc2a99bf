gossipod_app_sources(agent_services
  drain_list.cc local_services.cc maintenance.cc neighbours.cc service_tags.cc)
