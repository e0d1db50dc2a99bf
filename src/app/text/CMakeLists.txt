gossipod_app_sources(common duration.cc event_json.cc text.cc words.cc)
