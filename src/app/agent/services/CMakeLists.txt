gossipod_app_sources(agent_services
  drain_keeper.cc drain_server.cc local_services.cc maintenance.cc maintenance_file.cc
  neighbours.cc service_tags.cc)
