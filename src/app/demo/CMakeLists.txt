gossipod_app_sources(commands COLD demo.cc demo_cluster.cc demo_guest.cc)
