gossipod_app_sources(agent
  adjustments.cc advertised_address.cc command_line.cc config_file.cc config_sources.cc
  environment.cc json_file.cc listeners.cc node_setup.cc problems.cc setting_table.cc settings.cc
  startup_keys.cc state_files.cc validation.cc)
gossipod_app_sources(agent_services consul_keys.cc service_config.cc)
