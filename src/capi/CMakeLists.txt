# The C API, implemented on top of the public C++ headers.
set(serf_sources
  serf/arguments.cc serf/calls.cc serf/config.cc serf/keys.cc serf/node.cc serf/queries.cc
  serf/sharing.cc serf/views.cc)
gossipod_layer(capi
  USES cluster
  SOURCES
    begin.cc callbacks.cc config.cc events.cc failures.cc keys.cc members.cc messages.cc names.cc
    node.cc operations.cc state_snapshots.cc state_updates.cc state_views.cc stats.cc texts.cc
    views.cc ${serf_sources})

# Separate objects: a program without a Serf member links neither that layer nor RE2.
get_target_property(sources gossipod_capi_objects SOURCES)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP plain)
set_source_files_properties(${serf_sources} PROPERTIES UNITY_GROUP serf)
set_target_properties(gossipod_capi_objects PROPERTIES UNITY_BUILD_MODE GROUP)
