target_sources(gossipod_agent PRIVATE directory.cc)
add_subdirectory(dns)
