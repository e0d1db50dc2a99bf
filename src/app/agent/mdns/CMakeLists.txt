gossipod_app_sources(agent discovery.cc dns_message.cc mdns_service.cc)
