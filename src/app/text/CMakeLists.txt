gossipod_app_sources(common event_json.cc secrets.cc state_json.cc text.cc words.cc)
