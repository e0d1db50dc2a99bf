gossipod_app_sources(checks
  check.cc check_connection.cc check_loop.cc command_check.cc detached_thread.cc flap_damper.cc
  health.cc health_watch.cc host_lookup.cc http_check.cc http_response.cc leftovers.cc)
