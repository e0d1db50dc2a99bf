gossipod_app_sources(agent
  state_files.cc
  COLD adjustments.cc admission.cc command_line.cc config_file.cc
       config_sources.cc default_paths.cc environment.cc key_store.cc listeners.cc member_keys.cc
       node_setup.cc problems.cc removed_keys.cc setting_table.cc settings.cc startup_keys.cc
       tag_store.cc validation.cc)
gossipod_app_sources(agent_services json_file.cc COLD consul_keys.cc service_config.cc)
