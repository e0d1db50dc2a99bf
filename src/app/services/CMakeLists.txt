gossipod_app_sources(services drain_message.cc service_tag.cc)
