gossipod_app_sources(common seed_lists.cc seed_reader.cc)
