gossipod_app_sources(common seed_feed.cc seed_lists.cc)
