gossipod_app_sources(run
  health_metadata.cc quiet_lines.cc run_command.cc run_options.cc signal_relay.cc)
