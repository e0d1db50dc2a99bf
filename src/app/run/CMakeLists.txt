gossipod_app_sources(run
  agent_watch.cc fleet_events.cc fleet_member.cc fleet_tags.cc health_metadata.cc plain_member.cc
  port_watch.cc quiet_lines.cc run_command.cc run_member.cc signal_relay.cc unit_relay.cc
  COLD fleet_options.cc run_options.cc)
if(NOT GOSSIPOD_WITH_ASIO)  # --fleet stores keys as the agent does
  gossipod_app_sources(run
    ../agent/config/json_file.cc ../agent/config/key_store.cc ../agent/config/member_keys.cc
    ../agent/config/problems.cc ../agent/config/state_files.cc)
endif()
