gossipod_app_sources(client
  COLD actions.cc client.cc commands.cc diagnosis.cc invocation.cc json_output.cc keys.cc
       maintenance.cc monitor.cc output.cc query.cc reachability.cc recipients.cc
       reports.cc services.cc state.cc state_options.cc state_output.cc)
