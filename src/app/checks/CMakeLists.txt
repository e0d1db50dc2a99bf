gossipod_app_sources(checks
  check.cc check_connection.cc check_loop.cc command_check.cc detached_thread.cc flap_damper.cc
  health.cc health_watch.cc host_lookup.cc http_check.cc http_response.cc leftovers.cc)
if(GOSSIPOD_WITH_TLS)
  gossipod_app_sources(checks https_check.cc https_context.cc https_session.cc trust_store.cc)
  target_compile_definitions(gossipod_app PUBLIC GOSSIPOD_WITH_TLS)
  target_link_libraries(gossipod_app PRIVATE OpenSSL::SSL)
endif()
