gossipod_app_sources(services service_tag.cc)
