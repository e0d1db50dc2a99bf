if(NOT GOSSIPOD_WITH_OUTLETS)
  gossipod_app_sources(catalog absent.cc)
  return()
endif()
gossipod_app_sources(catalog
  directory.cc event_log.cc feed.cc inbox.cc member_json.cc outlets.cc target_file.cc targets.cc
  tracker.cc)
