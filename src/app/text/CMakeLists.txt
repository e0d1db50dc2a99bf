gossipod_app_sources(common event_json.cc text.cc words.cc)
