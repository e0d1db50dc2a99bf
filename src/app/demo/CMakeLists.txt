gossipod_app_sources(commands demo.cc demo_cluster.cc demo_guest.cc)
