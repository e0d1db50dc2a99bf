gossipod_app_sources(common
  aside.cc child_process.cc line_buffer.cc output.cc service_process.cc shell_command.cc
  signal_relay.cc signal_watch.cc)
if(GOSSIPOD_WITH_ASIO)
  gossipod_app_sources(agent script_process.cc signals.cc writer.cc)
endif()
