gossipod_app_sources(agent
  command_line.cc config_file.cc json_file.cc node_setup.cc settings.cc state_files.cc)
