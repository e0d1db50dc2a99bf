target_sources(gossipod_agent PRIVATE
  actions.cc client.cc commands.cc diagnosis.cc
  invocation.cc json_output.cc keys.cc monitor.cc output.cc
  query.cc reachability.cc reports.cc)
