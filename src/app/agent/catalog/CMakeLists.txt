gossipod_app_sources(catalog
  directory.cc dispatcher.cc event_log.cc member_json.cc notice_queue.cc service_catalog.cc
  service_discovery.cc service_feed.cc service_json.cc target_file.cc targets.cc tracker.cc)
