gossipod_app_sources(run
  agent_watch.cc fleet_member.cc fleet_tags.cc plain_member.cc port_watch.cc
  run_command.cc signal_relay.cc unit_relay.cc
  COLD fleet_options.cc run_options.cc)
