gossipod_app_sources(commands
  health.cc health_watch.cc http_check.cc quiet_lines.cc run_command.cc run_options.cc
  signal_relay.cc)
