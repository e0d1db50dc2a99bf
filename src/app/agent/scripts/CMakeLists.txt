gossipod_app_sources(agent event_filter.cc event_script.cc scripts.cc)
