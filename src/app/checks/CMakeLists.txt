gossipod_app_sources(checks
  COLD check.cc check_loop.cc command_check.cc health_watch.cc http_check.cc tcp_check.cc)
gossipod_app_sources(catalog http_response.cc)  # the unit that already compiles Beast
if(GOSSIPOD_WITH_TLS)
  gossipod_app_sources(checks COLD https_check.cc)
  target_compile_definitions(gossipod_app PUBLIC GOSSIPOD_WITH_TLS)
  target_link_libraries(gossipod_app PRIVATE OpenSSL::SSL)
endif()
