gossipod_app_sources(catalog
  member_index.cc names.cc options.cc query.cc rate_limiter.cc responder.cc response.cc server.cc
  tcp_server.cc udp_server.cc zone.cc)
